package org.justonce.order.value;

import java.util.List;
import org.justonce.messaging.WaitingEvent;
import org.justonce.platform.Database;
import org.justonce.platform.SqlChange;

/** Those who hear of a tenant's orders beside the topic. */
public interface EventAudience {

  /** The types of the events of orders. Add new ones at the end: an event's id has the position. */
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

  /** The statement that keeps the event for them. The caller runs it in the event's transaction. */
  SqlChange keeping(String tenant, WaitingEvent event);

  /** Whether the event is still kept for one of them. Transaction: mandatory. */
  boolean keeps(Database database, String orderId, String eventId);
}
