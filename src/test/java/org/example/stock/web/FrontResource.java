package org.example.stock.web;

import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import org.eclipse.microprofile.config.ConfigProvider;

/** What is not protected. */
@Path("front")
@RequestScoped
public class FrontResource {

  @Inject private ItemResource resource;
  @Inject private Instance<EjbResource> ejb;

  /** The name that the test has given to this archive. */
  @GET
  public String layout() {
    return ConfigProvider.getConfig().getValue("stock.layout", String.class);
  }

  /** Calls protected operations as plain methods. */
  @POST
  @Path("{shelf}")
  public void addTwice(@PathParam("shelf") String shelf) {
    resource.add(shelf);
    ejb.get().add(shelf);
  }
}
