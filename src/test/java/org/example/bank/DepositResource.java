package org.example.bank;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.Queue;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.logging.Logger;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.justonce.messaging.Delivery;
import org.justonce.messaging.Inbox;

/** Sends deposits to the server's own broker, as another system would. */
@Path("deposits")
@ApplicationScoped
public class DepositResource {
  private final Semaphore acknowledged = new Semaphore(0);

  @Inject private Inbox inbox;
  @Inject private Accounts accounts;

  /** Sends a deposit message, and waits until {@link DepositListener} has processed it. */
  @POST
  public String send(String customer) throws NamingException, InterruptedException {
    ConnectionFactory broker = InitialContext.doLookup("java:comp/DefaultJMSConnectionFactory");
    Queue deposits = InitialContext.doLookup("jms/deliveries");
    try (JMSContext jms = broker.createContext()) {
      jms.createProducer().setProperty("messageId", customer).send(deposits, customer);
    }
    return acknowledged.tryAcquire(1, TimeUnit.MINUTES) ? "acknowledged" : "not acknowledged";
  }

  /** Takes a deposit that was sent by HTTP. Its effect catches the exception of a bean. */
  @POST
  @Path("inbox")
  public String receive(String customer) {
    try {
      inbox.once(
          new Delivery("http", customer, customer), () -> bookWithoutMail(customer), () -> {});
      return "acknowledged";
    } catch (RuntimeException e) {
      return "not acknowledged";
    }
  }

  private void bookWithoutMail(String customer) {
    accounts.book(customer, "deposit");
    try {
      accounts.fail();
    } catch (IllegalStateException e) {
      Logger.getLogger("bank").info("Sent no mail: " + e.getMessage());
    }
  }

  public void signalMessageProcessed() {
    acknowledged.release();
  }
}
