package org.justonce.messaging;

import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.TextMessage;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.time.Duration;
import java.util.Optional;
import org.apache.activemq.artemis.core.client.impl.ClientMessageImpl;
import org.apache.activemq.artemis.jms.client.ActiveMQMessage;
import org.apache.activemq.artemis.jms.client.ActiveMQTextMessage;
import org.justonce.commitwatch.EffectTransaction;
import org.justonce.messaging.inbox.InboxStore;
import org.justonce.messaging.incoming.ConsumerBulkhead;
import org.justonce.messaging.retry.DiscardedFailures;
import org.justonce.messaging.retry.StoreOutage;
import org.justonce.metrics.Outcome;
import org.justonce.metrics.Outcomes;
import org.justonce.sql.StoreProbe;

/** A receiver without a server, whose database is always reachable. */
class TestedReceiver extends IdempotentReceiver {

  TestedReceiver(
      InboxStore inbox,
      EffectTransaction transaction,
      Optional<Duration> maxOutageWait,
      TransactionSynchronizationRegistry registry) {
    super(
        inbox,
        transaction,
        new DiscardedFailures(),
        new StoreOutage(
            new StoreProbe() {
              @Override
              public boolean isReachable() {
                return true;
              }
            },
            maxOutageWait,
            System::nanoTime),
        new ConsumerBulkhead() {
          @Override
          public Permit acquire() {
            return () -> {};
          }
        },
        new Outcomes() {
          @Override
          public void count(Outcome outcome) {}
        },
        registry);
  }

  /** A text message with an id. */
  static Message message() {
    ClientMessageImpl received =
        new ClientMessageImpl(ActiveMQTextMessage.TYPE, true, 0, 0, (byte) 4, 64);
    received.putStringProperty(MESSAGE_ID, "1");
    TextMessage message = (TextMessage) ActiveMQMessage.createMessage(received, null);
    try {
      message.clearBody();
      message.setText("{}");
    } catch (JMSException e) {
      throw new AssertionError(e);
    }
    return message;
  }
}
