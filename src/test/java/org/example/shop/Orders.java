package org.example.shop;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.eclipse.microprofile.rest.client.annotation.RegisterProvider;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;
import org.justonce.client.JustonceFilter;

/** A MicroProfile Rest Client interface for the orders API of Justonce. */
@RegisterProvider(Login.class)
@RegisterProvider(Refusals.class)
@RegisterRestClient(configKey = "justonce")
@RegisterProvider(JustonceFilter.class)
@Path("/api/v1/orders")
public interface Orders {

  @POST
  Order place(NewOrder order);

  @POST
  Order place(@HeaderParam("Idempotency-Key") String key, NewOrder order);

  @POST
  CompletionStage<Order> placeLater(NewOrder order);

  @GET
  @Path("{id}")
  Order find(@PathParam("id") String id);

  record Line(String sku, int quantity) {}

  record NewOrder(String currency, List<Line> lines) {}

  record Order(String id, String status) {}
}
