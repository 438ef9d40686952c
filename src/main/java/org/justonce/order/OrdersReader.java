package org.justonce.order;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.jms.Message;
import java.util.List;
import org.justonce.messaging.ConsumedQueue;
import org.justonce.messaging.QueueReader;
import org.justonce.platform.FieldError;
import org.justonce.platform.Problem;
import org.justonce.reply.Answer;
import org.justonce.reply.MessageRequests;
import org.justonce.security.ApiKeyService;

/** Places the orders that come by message. */
@ApplicationScoped
class OrdersReader implements QueueReader {

  private static final int CREATED = 201;
  private static final int OK = 200;

  @Inject private MessageRequests requests;
  @Inject private OrderService orders;
  @Inject private ApiKeyService keys;

  @Override
  public ConsumedQueue queue() {
    return OrdersListener.QUEUE;
  }

  @Override
  public void take(Message message) {
    requests.receive(queue(), message, OrderOfTenant::read, this::place);
  }

  private Answer place(OrderOfTenant order) {
    if (keys.list(null, order.tenant(), null, null, 1).isEmpty()) {
      return new Answer.Refused(
          Problem.validation(
              List.of(new FieldError("tenant", "unknown-tenant", "is no tenant with an API key"))));
    }
    PlaceResult result = orders.place(order.tenant(), order.command());
    if (result instanceof PlaceResult.Placed placed) {
      return new Answer.Done(CREATED, placed.order().json());
    }
    if (result instanceof PlaceResult.PlacedBefore placed) {
      return new Answer.Done(OK, placed.order().json());
    }
    if (result instanceof PlaceResult.Invalid invalid) {
      return new Answer.Refused(Problem.validation(invalid.errors()));
    }
    Refusal refusal = ((PlaceResult.Refused) result).refusal();
    return new Answer.Refused(Problem.of(refusal.problem(), refusal.detail()));
  }
}
