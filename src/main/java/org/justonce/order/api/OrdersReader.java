package org.justonce.order.api;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.util.List;
import java.util.stream.Stream;
import org.justonce.application.TenantScope;
import org.justonce.messaging.BrokerSession;
import org.justonce.messaging.ConsumedQueue;
import org.justonce.messaging.Destinations;
import org.justonce.messaging.QueueReader;
import org.justonce.order.OrderService;
import org.justonce.order.PlaceResult;
import org.justonce.order.value.Refusal;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.FieldError;
import org.justonce.platform.Problem;
import org.justonce.platform.ProblemException;
import org.justonce.reply.Answer;
import org.justonce.reply.MessageRequests;
import org.justonce.security.ApiKeyService;
import org.justonce.security.SingleSignOn;

/** Places the orders that come by message. */
@ApplicationScoped
class OrdersReader implements QueueReader {

  private static final int CREATED = 201;
  private static final int OK = 200;

  @Inject private MessageRequests requests;
  @Inject private OrderService orders;
  @Inject private ApiKeyService keys;
  @Inject private SingleSignOn singleSignOn;

  @Override
  public ConsumedQueue queue() {
    return Destinations.configured().queue(OrdersListener.CONSUMER);
  }

  @Override
  public void take(Message message) {
    requests.receive(
        OrdersListener.CONSUMER,
        message,
        document -> permitted(OrderOfTenant.read(document), message),
        this::place);
  }

  /**
   * The broker binds a partner to its tenants by a property, which it sets on each of the partner's
   * messages.
   */
  private static OrderOfTenant permitted(OrderOfTenant order, Message message) {
    try {
      String tenants = message.getStringProperty("justonceTenants");
      if (tenants != null
          && Stream.of(tenants.split(",", -1))
              .map(String::strip)
              .noneMatch(order.tenant()::equals)) {
        throw new ProblemException(
            CommonProblem.FORBIDDEN,
            "This sender may not order for the tenant '" + order.tenant() + "'.");
      }
      return order;
    } catch (JMSException e) {
      throw BrokerSession.unchecked(e);
    }
  }

  private Answer place(OrderOfTenant order) {
    if (!singleSignOn.tenants().contains(order.tenant())
        && keys.list(null, TenantScope.of(order.tenant()), null, null, 1).isEmpty()) {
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
