package org.example.shop;

import jakarta.annotation.Priority;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.client.ClientRequestContext;
import jakarta.ws.rs.client.ClientRequestFilter;

/** Adds the API key. This filter runs late, but before {@code JustonceFilter} sends a request. */
@Priority(Priorities.USER + 1000)
public class Login implements ClientRequestFilter {

  @Override
  public void filter(ClientRequestContext request) {
    request.getHeaders().add("Authorization", "Bearer demo-key-a");
  }
}
