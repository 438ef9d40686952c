package org.example.shop;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.client.Client;
import jakarta.ws.rs.client.ClientBuilder;
import jakarta.ws.rs.client.Entity;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.net.URI;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.eclipse.microprofile.rest.client.RestClientBuilder;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.example.shop.Orders.NewOrder;
import org.example.shop.Orders.Order;
import org.justonce.client.JustonceFilter;
import org.justonce.client.NotDoneException;
import org.justonce.client.OutcomeUnknownException;

/** Places an order through each kind of HTTP client, and returns the outcome as text. */
@Path("/")
@RequestScoped
@Produces(MediaType.TEXT_PLAIN)
public class ShopResource {

  @Inject @RestClient private Orders orders;

  @Inject
  @ConfigProperty(name = "justonce/mp-rest/url")
  private String serverUrl;

  /** A client interface without registered providers; the caller registers them on the builder. */
  @Path("/api/v1/orders")
  public interface BareOrders extends AutoCloseable {
    @POST
    Order place(NewOrder order);

    @Override
    void close();
  }

  @POST
  @Path("microprofile/{sku}")
  public String byMicroProfile(@PathParam("sku") String sku, @QueryParam("key") String key) {
    return describeOutcome(
        () ->
            key == null
                ? orders.place(orderForOneUnit(sku))
                : orders.place(key, orderForOneUnit(sku)));
  }

  @POST
  @Path("async/{sku}")
  public String asynchronously(@PathParam("sku") String sku) {
    return describeOutcome(
        () -> {
          try {
            return orders.placeLater(orderForOneUnit(sku)).toCompletableFuture().join();
          } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
          }
        });
  }

  @POST
  @Path("rest/{sku}")
  public String byJakartaRest(@PathParam("sku") String sku, @QueryParam("key") String key) {
    try (Client client = ClientBuilder.newClient().register(JustonceFilter.class)) {
      var request = client.register(new Login()).target(serverUrl).path("/api/v1/orders").request();
      if (key != null) {
        request.header("Idempotency-Key", key);
      }
      return describeOutcome(
          () -> {
            try (Response response = request.post(Entity.json(orderForOneUnit(sku)))) {
              if (response.getStatus() >= 400) {
                throw new Refusals().toThrowable(response);
              }
              return response.readEntity(Order.class);
            }
          });
    }
  }

  /** Places the order through {@link PatientFilter}, which retries for up to two minutes. */
  @POST
  @Path("patient/{sku}")
  public String withLongDeadline(@PathParam("sku") String sku, @QueryParam("port") int port) {
    try (BareOrders ordersClient =
        RestClientBuilder.newBuilder()
            .baseUri(URI.create("http://127.0.0.1:" + port))
            .register(PatientFilter.class)
            .register(Login.class)
            .build(BareOrders.class)) {
      return describeOutcome(() -> ordersClient.place(orderForOneUnit(sku)));
    }
  }

  @GET
  @Path("orders/{id}")
  public String find(@PathParam("id") String id) {
    return orders.find(id).status();
  }

  /** Returns the status of a DELETE, its replay header and whether it has a body. */
  @POST
  @Path("raw")
  public String describeDeleteResponse() {
    try (Client client = ClientBuilder.newClient().register(JustonceFilter.class);
        Response response = client.target(serverUrl).request().delete()) {
      return response.getStatus()
          + " "
          + response.getHeaderString("Idempotent-Replayed")
          + " "
          + response.hasEntity();
    }
  }

  @GET
  @Path("retries")
  public long retries() {
    return PatientFilter.RETRIES.sum();
  }

  /** The readiness probe of the tests, which wait for a 401. */
  @GET
  @Path("guarded")
  public Response readinessProbe() {
    return Response.status(Response.Status.UNAUTHORIZED).build();
  }

  private static NewOrder orderForOneUnit(String sku) {
    return new NewOrder("EUR", List.of(new Orders.Line(sku, 1)));
  }

  private static String describeOutcome(Supplier<Order> call) {
    try {
      return "placed " + call.get().id();
    } catch (OutcomeUnknownException e) {
      return "unknown " + e.key();
    } catch (NotDoneException e) {
      return "not placed";
    } catch (Refusals.RefusedException e) {
      return "refused " + e.getMessage();
    }
  }
}
