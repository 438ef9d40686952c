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
 * map. To a browser such a one looks like the end of the queue.
 */
@ApplicationScoped
public class UnreadableDeadLetters {
  private static final Log LOG = Log.of(UnreadableDeadLetters.class);
  private static final int MOST_LOOKED_AT = 200;

  @Inject private DeadLetters letters;

  private final Map<ConsumedQueue, Map<Long, String>> known = new ConcurrentHashMap<>();

  /** Their {@code messageID}s at the broker, as of the last check. */
  public List<String> of(ConsumedQueue queue) {
    return List.copyOf(known.getOrDefault(queue, Map.of()).values());
  }

  /** Has the lists of dead letters step over them. False if the broker does not tell. */
  boolean check(ConsumedQueue queue, BrokerQuestions broker) {
    Optional<Long> all = broker.countDeadLetters(queue);
    if (all.isEmpty()) {
      return false;
    }
    if (of(queue).isEmpty()
        && (all.get() == 0
            || letters.count(queue, MOST_LOOKED_AT).orElse(0)
                >= Math.min(all.get(), MOST_LOOKED_AT))) {
      return true;
    }
    Map<Long, String> before = known.getOrDefault(queue, Map.of());
    Set<Long> unseen =
        broker.deadLetters(queue).keySet().stream()
            .limit(MOST_LOOKED_AT)
            .filter(number -> letters.find(queue, new DeadLetterId(null, number, "")).isEmpty())
            .collect(Collectors.toSet());
    // asked again: one that an operator has taken meanwhile was not seen either
    Map<Long, String> found = broker.deadLetters(queue);
    found.keySet().retainAll(unseen);
    letters.stepOver(queue, found.keySet());
    known.put(queue, found);
    if (!before.keySet().containsAll(found.keySet())) {
      LOG.warn(
          "Only the broker can show these dead letters of "
              + queue.queue()
              + ", by messageID: "
              + found.values());
    }
    return true;
  }
}
