package org.justonce.testing;

import jakarta.enterprise.inject.Vetoed;
import jakarta.jms.Message;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.justonce.messaging.Outbox;
import org.justonce.messaging.WaitingEvent;
import org.justonce.messaging.jms.OutgoingMessage;

/**
 * An {@link Outbox} that keeps in memory what it is given. It has no transaction, so a message
 * stays recorded even if its sender then throws.
 */
@Vetoed
public class RecordingOutbox extends Outbox {

  /** The name of the topic that the events of {@link #append} have as their destination. */
  public static final String TOPIC = "events";

  private final List<WaitingEvent> rows = new CopyOnWriteArrayList<>();
  private final Set<Map.Entry<String, Integer>> eventNumbers = ConcurrentHashMap.newKeySet();

  /** An empty one. */
  public RecordingOutbox() {}

  /**
   * Returns the messages and events in the order of the calls, as their receivers would get them.
   * You can pass each to a listener.
   */
  public List<Message> sent() {
    return rows.stream().map(row -> ReadOnlyMessage.of(row.to(TOPIC, row.id()))).toList();
  }

  @Override
  protected void storeMessage(WaitingEvent row, OutgoingMessage message) {
    rows.add(row);
  }

  @Override
  protected boolean storeEvent(WaitingEvent event) {
    return eventNumbers.add(Map.entry(event.stream(), event.sequence())) && rows.add(event);
  }
}
