package org.example.stock.web;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import javax.naming.NamingException;
import org.example.stock.jms.Parcels;

/** Lets tests compare a message of the outbox with one that is sent directly. */
@Path("parcels")
@RequestScoped
public class ParcelResource {

  @Inject private Parcels parcels;

  @POST
  @Path("queue")
  public String sendToQueue(@QueryParam("direct") boolean isDirect, String text)
      throws NamingException {
    return parcels.sendToQueue(text, isDirect);
  }

  @POST
  @Path("topic")
  public String sendToTopic(byte[] bytes) throws NamingException {
    return parcels.sendToTopic(bytes);
  }
}
