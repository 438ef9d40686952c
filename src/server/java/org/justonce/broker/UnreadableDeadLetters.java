package org.justonce.broker;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.justonce.messaging.ConsumedQueue;
import org.justonce.messaging.DeadLetterId;
import org.justonce.messaging.DeadLetters;
import org.justonce.platform.Log;

/**
 * Finds the dead letters that Artemis cannot convert for a JMS client, such as an AMQP map within a
 * map. To a {@code QueueBrowser}, such a message looks like the end of the queue.
 */
@ApplicationScoped
public class UnreadableDeadLetters {
  private static final Log LOG = Log.of(UnreadableDeadLetters.class);
  private static final int MAX_CHECKED = 200;

  @Inject private DeadLetters letters;

  private final Map<ConsumedQueue, Map<Long, String>> idsByQueue = new ConcurrentHashMap<>();

  /** The broker's {@code messageID} of each unreadable dead letter, as of the last check. */
  public List<String> messageIds(ConsumedQueue queue) {
    return List.copyOf(idsByQueue.getOrDefault(queue, Map.of()).values());
  }

  /** Finds unreadable messages, and makes listings skip them. False if the broker query fails. */
  boolean tryRefresh(ConsumedQueue queue, BrokerQueries broker) {
    Optional<Long> total = broker.countDeadLetters(queue);
    if (total.isEmpty()) {
      return false;
    }
    if (messageIds(queue).isEmpty()
        && (total.get() == 0
            || letters.count(queue, MAX_CHECKED).orElse(0) >= Math.min(total.get(), MAX_CHECKED))) {
      return true;
    }
    Map<Long, String> previousIds = idsByQueue.getOrDefault(queue, Map.of());
    Set<Long> unreadableIds =
        broker.deadLetterIds(queue).keySet().stream()
            .limit(MAX_CHECKED)
            .filter(number -> letters.find(queue, new DeadLetterId(null, number, "")).isEmpty())
            .collect(Collectors.toSet());
    // Query again: a message that an operator has just removed would also seem unreadable.
    Map<Long, String> brokerIdsByOriginalId = broker.deadLetterIds(queue);
    brokerIdsByOriginalId.keySet().retainAll(unreadableIds);
    letters.stepOver(queue, brokerIdsByOriginalId.keySet());
    idsByQueue.put(queue, brokerIdsByOriginalId);
    if (!previousIds.keySet().containsAll(brokerIdsByOriginalId.keySet())) {
      LOG.warn(
          "Only the broker can show these dead letters of "
              + queue.queue()
              + ", by messageID: "
              + brokerIdsByOriginalId.values());
    }
    return true;
  }
}
