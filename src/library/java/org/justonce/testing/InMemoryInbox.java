package org.justonce.testing;

import jakarta.enterprise.inject.Vetoed;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.justonce.messaging.Delivery;
import org.justonce.messaging.Inbox;
import org.justonce.messaging.MessageIdReusedException;

/** An {@link Inbox} that remembers in memory which messages have taken effect. */
@Vetoed
final class InMemoryInbox extends Inbox {

  private final Map<List<String>, String> bodiesByConsumerAndId = new HashMap<>();

  @Override
  public void once(Delivery delivery, Runnable effect, Runnable onDuplicate) {
    once(delivery, /* comparesBodies= */ true, effect, onDuplicate);
  }

  synchronized void once(
      Delivery delivery, boolean comparesBodies, Runnable effect, Runnable onDuplicate) {
    List<String> id = List.of(delivery.consumer(), delivery.messageId());
    String firstBody = bodiesByConsumerAndId.get(id);
    if (firstBody == null) {
      effect.run();
      bodiesByConsumerAndId.put(id, delivery.body());
    } else if (comparesBodies && !firstBody.equals(delivery.body())) {
      throw new MessageIdReusedException(delivery);
    } else {
      onDuplicate.run();
    }
  }
}
