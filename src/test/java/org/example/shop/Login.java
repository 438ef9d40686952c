package org.example.shop;

import jakarta.annotation.Priority;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.client.ClientRequestContext;
import jakarta.ws.rs.client.ClientRequestFilter;

/**
 * Adds the API key to each request. This filter runs late, but still before {@code JustonceFilter}
 * sends the request.
 */
@Priority(Priorities.USER + 1000)
public class Login implements ClientRequestFilter {

  @Override
  public void filter(ClientRequestContext request) {
    request.getHeaders().add("Authorization", "Bearer demo-key-a");
  }
}
