package org.justonce.order.api;

import jakarta.ejb.MessageDriven;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.stream.Stream;
import org.justonce.business.TenantScope;
import org.justonce.messaging.ConsumedQueue;
import org.justonce.messaging.jms.BrokerSession;
import org.justonce.messaging.jms.Destinations;
import org.justonce.order.CaptureService;
import org.justonce.order.DeadlineService;
import org.justonce.order.OrderService;
import org.justonce.order.PlaceResult;
import org.justonce.payment.Arrival;
import org.justonce.payment.Door;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.FieldError;
import org.justonce.platform.Problem;
import org.justonce.platform.ProblemException;
import org.justonce.reply.CommandResult;
import org.justonce.reply.QueueReader;
import org.justonce.reply.ReplyingInbox;
import org.justonce.security.ApiKeyService;
import org.justonce.security.SingleSignOn;

/**
 * Places and changes orders for the messages of {@code justonce.orders}, once for each message id.
 *
 * <p>Transaction: the deduplicating inbox commits the message id, the order change and the reply
 * together. The broker's session is no part of that transaction, and acknowledges afterwards.
 */
@MessageDriven(name = "OrdersListener")
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class OrdersListener implements MessageListener {

  /** The consumer's name in the inbox, and in the setting of its queue. */
  public static final String CONSUMER = "orders";

  private static final int CREATED = 201;
  private static final int OK = 200;

  @Inject private ReplyingInbox inbox;
  @Inject private OrderService orders;
  @Inject private CaptureService captures;
  @Inject private DeadlineService deadlines;
  @Inject private ApiKeyService apiKeys;
  @Inject private SingleSignOn singleSignOn;

  @Override
  public void onMessage(Message message) {
    inbox.executeOnce(
        CONSUMER,
        message,
        document -> requireAllowedTenant(OrderMessage.read(document), message),
        this::execute);
  }

  /** Rejects a tenant that is not in the sender's allowlist, a property that the broker sets. */
  private static OrderMessage requireAllowedTenant(OrderMessage order, Message message) {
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

  private CommandResult execute(OrderMessage message) {
    TenantScope tenant = TenantScope.of(message.tenant());
    Arrival viaQueue = new Arrival(Door.QUEUE, null, null);
    return switch (message) {
      case OrderMessage.Place order -> place(order);
      case OrderMessage.Capture request ->
          ChangeResponses.toReply(
              captures.capture(tenant, request.orderId(), request.command(), viaQueue),
              Response.Status.ACCEPTED);
      case OrderMessage.Extend request ->
          ChangeResponses.toReply(
              deadlines.extend(tenant, request.orderId(), request.command(), viaQueue),
              Response.Status.OK);
      case OrderMessage.Cancel request ->
          ChangeResponses.toReply(
              orders.cancel(tenant, request.orderId(), viaQueue), Response.Status.OK);
    };
  }

  private CommandResult place(OrderMessage.Place order) {
    if (!singleSignOn.tenants().contains(order.tenant())
        && apiKeys.list(null, TenantScope.of(order.tenant()), null, null, 1).isEmpty()) {
      return new CommandResult.Rejected(
          Problem.validation(
              List.of(new FieldError("tenant", "unknown-tenant", "is no tenant with an API key"))));
    }
    return switch (orders.place(order.tenant(), order.command())) {
      case PlaceResult.Placed placed -> new CommandResult.Done(CREATED, placed.order().json());
      case PlaceResult.PlacedBefore placed -> new CommandResult.Done(OK, placed.order().json());
      case PlaceResult.Invalid invalid ->
          new CommandResult.Rejected(Problem.validation(invalid.errors()));
      case PlaceResult.Refused refused -> new CommandResult.Rejected(refused.problem());
    };
  }

  /** The listener as a CDI bean, for the code that monitors the queue or polls it for messages. */
  @ApplicationScoped
  static class Reader extends OrdersListener implements QueueReader {
    @Override
    public ConsumedQueue queue() {
      return Destinations.configured().queue(CONSUMER);
    }

    @Override
    public void take(Message message) {
      onMessage(message);
    }
  }
}
