package org.example.bank;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.Queue;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/** Sends deposits to the server's own broker, as another system would. */
@Path("deposits")
@ApplicationScoped
public class DepositResource {
  private final Semaphore acknowledged = new Semaphore(0);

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

  public void signalMessageProcessed() {
    acknowledged.release();
  }
}
