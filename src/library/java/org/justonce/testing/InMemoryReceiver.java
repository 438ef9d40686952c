package org.justonce.testing;

import jakarta.enterprise.inject.Vetoed;
import jakarta.jms.Message;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.justonce.messaging.Delivery;
import org.justonce.messaging.DeliveryFailedException;
import org.justonce.messaging.IdempotentReceiver;
import org.justonce.messaging.incoming.ExpectedMessages;
import org.justonce.messaging.incoming.ReceivedMessage;
import org.justonce.messaging.incoming.UnreadableMessageHint;

/** An {@link IdempotentReceiver} that remembers in memory which messages have taken effect. */
@Vetoed
final class InMemoryReceiver extends IdempotentReceiver {

  private final InMemoryInbox seen = new InMemoryInbox();

  @Override
  public void receive(
      String consumer, Message message, Consumer<Delivery> effect, Consumer<Delivery> onDuplicate) {
    take(
        consumer,
        message,
        () ->
            ReceivedMessage.readText(
                consumer, message, new ExpectedMessages(), new UnreadableMessageHint()),
        effect,
        onDuplicate);
  }

  @Override
  public void receive(
      String consumer, Message message, Reader id, Reader fingerprint, Consumer<Delivery> effect) {
    take(
        consumer,
        message,
        () -> ReceivedMessage.read(consumer, message, id, fingerprint),
        effect,
        _ -> {});
  }

  private void take(
      String consumer,
      Message message,
      Callable<ReceivedMessage> reader,
      Consumer<Delivery> effect,
      Consumer<Delivery> onDuplicate) {
    try {
      ReceivedMessage received = reader.call();
      Delivery delivery = received.delivery();
      seen.once(
          delivery,
          received.comparesBodies(),
          () -> effect.accept(delivery),
          () -> onDuplicate.accept(delivery));
    } catch (Exception e) {
      throw new DeliveryFailedException(
          consumer, ReceivedMessage.identityOf(message).name(), 1, e.toString(), e);
    }
  }
}
