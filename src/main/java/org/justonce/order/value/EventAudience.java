package org.justonce.order.value;

import java.util.List;
import org.justonce.messaging.WaitingEvent;
import org.justonce.platform.SqlChange;

/** Those who hear of a tenant's orders beside the topic. */
public interface EventAudience {

  /** The types of the events of orders. */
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
          "order.dispute-lost");

  /** The statement that keeps the event for them. The caller runs it in the event's transaction. */
  SqlChange keeping(String tenant, WaitingEvent event);
}
