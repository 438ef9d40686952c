package org.example.stock.web;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.ext.Provider;
import java.util.UUID;
import org.example.stock.Item;
import org.example.stock.Items;

/**
 * A filter that works with entities, as the request's headers ask. {@code Fee} and {@code Audit}
 * name a shelf that gets an item before or after the operation. {@code Mask} hides an item's secret
 * in the response.
 */
@Provider
@ApplicationScoped
@Priority(Priorities.HEADER_DECORATOR)
public class Onlooker implements ContainerRequestFilter, ContainerResponseFilter {

  @Inject private Items items;

  @Override
  public void filter(ContainerRequestContext request) {
    addItem(request.getHeaderString("Fee"));
  }

  @Override
  public void filter(ContainerRequestContext request, ContainerResponseContext response) {
    addItem(request.getHeaderString("Audit"));
    if (request.getHeaderString("Mask") != null && response.getEntity() instanceof Item item) {
      item.setSecret("masked");
    }
  }

  private void addItem(String shelf) {
    if (shelf != null) {
      items.add(shelf, UUID.randomUUID().toString());
    }
  }
}
