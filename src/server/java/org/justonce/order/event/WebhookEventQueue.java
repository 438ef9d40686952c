package org.justonce.order.event;

import java.util.List;
import org.justonce.messaging.WaitingEvent;
import org.justonce.platform.Database;
import org.justonce.platform.SqlChange;

/** Queues a tenant's order events for delivery to its outbound webhooks. */
public interface WebhookEventQueue {

  /** The types of order events. Add new types at the end, because event ids encode the index. */
  List<String> TYPES =
      List.of(
          "order.placed",
          "order.paid",
          "order.cancelled",
          "order.expired",
          "order.refunded",
          "order.refund-failed",
          "order.disputed",
          "order.dispute-won",
          "order.dispute-lost",
          "order.authorized",
          "order.authorization-ended",
          "order.capture-failed",
          "order.overdue");

  /** The statement that queues the event. The caller runs it in the event's transaction. */
  SqlChange enqueueStatement(String tenant, WaitingEvent event);

  /** Whether the event is still stored for some recipient. Transaction: mandatory. */
  boolean hasDelivery(Database database, String orderId, String eventId);
}
