package org.justonce.endpoint;

import org.justonce.container.NodeSingleton;
import org.justonce.messaging.WaitingEvent;
import org.justonce.order.event.WebhookEventQueue;
import org.justonce.platform.Database;
import org.justonce.platform.SqlChange;

/** Queues each event for the webhook endpoints that subscribe to it, in the event's transaction. */
@NodeSingleton
class Subscribers implements WebhookEventQueue {

  /** Inserts one delivery per subscribed endpoint. An event's "stream" is its order id. */
  private static final String ENQUEUE =
      DeliveryQueue.INSERT
          + """
      SELECT endpoint_id, CAST(? AS VARCHAR(36)), CAST(? AS VARCHAR(64)), CAST(? AS INTEGER), type,
        CAST(? AS VARCHAR(8000)), 'NEW', 0, 0, CURRENT_TIMESTAMP, CURRENT_TIMESTAMP
      FROM webhook_subscription WHERE tenant = ? AND type = ?""";

  @Override
  public SqlChange enqueueStatement(String tenant, WaitingEvent event) {
    return SqlChange.of(
        ENQUEUE,
        event.id(),
        event.stream(),
        event.sequence(),
        event.payload(),
        tenant,
        event.type());
  }

  @Override
  public boolean hasDelivery(Database database, String orderId, String eventId) {
    String sql = "SELECT event_id FROM webhook_delivery WHERE stream = ?";
    return database.readWithoutWaiting(sql, row -> row.getString(1), orderId).contains(eventId);
  }
}
