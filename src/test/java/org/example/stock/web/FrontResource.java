package org.example.stock.web;

import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import org.eclipse.microprofile.config.ConfigProvider;

/** The operations of the stock example that have no {@code @Idempotent} annotation. */
@Path("front")
@RequestScoped
public class FrontResource {

  @Inject private ItemResource resource;
  @Inject private Instance<EjbResource> ejb;

  /** Returns the test's name for the way in which this deployment is packaged. */
  @GET
  public String layout() {
    return ConfigProvider.getConfig().getValue("stock.layout", String.class);
  }

  /** Calls two idempotent operations as plain Java methods, which bypasses the JAX-RS filters. */
  @POST
  @Path("{shelf}")
  public void addTwice(@PathParam("shelf") String shelf) {
    resource.add(shelf);
    ejb.get().add(shelf);
  }
}
