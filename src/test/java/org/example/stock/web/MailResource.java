package org.example.stock.web;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.jms.JMSException;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import java.time.LocalDateTime;
import javax.naming.NamingException;
import org.example.stock.jms.Mail;
import org.example.stock.jms.Scan;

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

  /** Sends the same scan in each call for a shelf. */
  @POST
  @Path("{shelf}/scan")
  public void sendScan(@PathParam("shelf") String shelf, @QueryParam("failures") int failures)
      throws NamingException {
    messaging.send(new Scan(shelf, LocalDateTime.of(2026, 1, 1, 12, 0), failures));
  }

  /** Sends an object to a listener that expects text, and returns whether it was acknowledged. */
  @POST
  @Path("{shelf}/object-for-text")
  public String sendObjectForText(@PathParam("shelf") String shelf) throws NamingException {
    return String.valueOf(messaging.deliverOnce(shelf, 1, () -> {}));
  }

  @GET
  public String receivedCount() {
    return String.valueOf(messaging.received());
  }
}
