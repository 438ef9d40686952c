package org.example.stock.web;

import jakarta.enterprise.context.RequestScoped;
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

  /** Returns the test's name for the way in which this deployment is packaged. */
  @GET
  public String layout() {
    return ConfigProvider.getConfig().getValue("stock.layout", String.class);
  }

  /** Calls an idempotent operation as a plain Java method, which bypasses the JAX-RS filters. */
  @POST
  @Path("{shelf}")
  public void add(@PathParam("shelf") String shelf) {
    resource.add(shelf);
  }
}
