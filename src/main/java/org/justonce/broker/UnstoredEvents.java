package org.justonce.broker;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.activemq.artemis.api.core.ActiveMQException;
import org.apache.activemq.artemis.api.core.ActiveMQIllegalStateException;
import org.apache.activemq.artemis.api.core.Message;
import org.apache.activemq.artemis.core.server.ServerSession;
import org.apache.activemq.artemis.core.server.plugin.ActiveMQServerMessagePlugin;
import org.apache.activemq.artemis.core.transaction.Transaction;
import org.justonce.messaging.WaitingEvent;

/**
 * Refuses a repeat of events that {@link EventIntake} has taken, until they are on the disk.
 * Artemis would confirm it at once as a duplicate. The relay would then mark an event as sent that
 * a crash or a failed write can still lose.
 */
final class UnstoredEvents implements ActiveMQServerMessagePlugin {
  private volatile Set<String> ids = Set.of();

  /** Notes the events; false, and notes nothing, while others are not stored. */
  synchronized boolean begin(List<WaitingEvent> events) {
    if (!ids.isEmpty()) {
      return false;
    }
    ids = events.stream().map(WaitingEvent::id).collect(Collectors.toSet());
    return true;
  }

  /** Each of them is stored now, or was not routed. */
  void end() {
    ids = Set.of();
  }

  @Override
  public void beforeSend(
      ServerSession session,
      Transaction transaction,
      Message message,
      boolean direct,
      boolean noAutoCreateQueue)
      throws ActiveMQException {
    Object id = message.getDuplicateProperty();
    if (id != null && ids.contains(id.toString())) {
      throw new ActiveMQIllegalStateException("The broker has not stored this event yet.");
    }
  }
}
