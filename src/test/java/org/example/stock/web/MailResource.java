package org.example.stock.web;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.jms.JMSException;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import javax.naming.NamingException;
import org.example.stock.jms.Mail;

/** Lets tests send JMS messages through the server's broker, and count those received. */
@Path("mail")
@RequestScoped
public class MailResource {

  @Inject private Mail messaging;

  @POST
  @Path("{shelf}")
  public String sendCopiesAndAwaitEvent(
      @PathParam("shelf") String shelf, @QueryParam("copies") int copies)
      throws JMSException, NamingException {
    return messaging.deliver(shelf, copies);
  }

  @GET
  public String receivedCount() {
    return String.valueOf(messaging.received());
  }
}
