package org.example.bookshop;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.jms.Queue;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import org.justonce.idempotency.Idempotent;
import org.justonce.messaging.Outbox;
import org.justonce.messaging.OutboxMessage;

/** Takes an order, and asks for its shipment. */
@Path("customers/{customer}/orders")
@ApplicationScoped
public class OrderResource {

  @Inject Ledger ledger;
  @Inject Outbox outbox;

  @Resource(lookup = "jms/shipments")
  Queue shipments;

  @POST
  @Idempotent
  @Transactional
  public String order(@PathParam("customer") String customer, String book) {
    long number = ledger.add(customer, "ordered " + book);
    outbox.send(
        OutboxMessage.to(shipments).text(book).property("customer", customer).orderedBy(customer));
    return "order " + number;
  }
}
