package org.justonce.messaging.deadletter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.enterprise.concurrent.ManagedScheduledExecutorService;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.justonce.fixture.Proxies;
import org.justonce.messaging.ConsumedQueue;
import org.justonce.messaging.DeadLetter;
import org.justonce.messaging.DeadLetterId;
import org.justonce.messaging.VmBroker;
import org.justonce.messaging.jms.Destinations;
import org.justonce.platform.ProblemException;

/** Redrives at a real broker, through a connection factory that joins no transactions. */
class DeadLetterQueueTest {

  private static final ConsumedQueue ORDERS = new ConsumedQueue("orders", "orders");

  private final VmBroker broker = new VmBroker();
  private final JMSContext jms = broker.factory().createContext();
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final DeadLetterQueue queue =
      new DeadLetterQueue(
          broker.factory(),
          new Destinations(_ -> Optional.empty()),
          new DeadLetterSender(
              Proxies.of(
                  ManagedScheduledExecutorService.class,
                  (_, method, arguments) -> method.invoke(timer, arguments))));

  @AfterEach
  void end() {
    timer.shutdownNow();
    jms.close();
    broker.close();
  }

  /** The test's broker rejects a message by the property {@code id}. */
  private DeadLetterId deadLetter() {
    jms.createProducer()
        .setProperty("id", "m1")
        .setProperty("messageId", "m1")
        .setProperty("JMSXGroupID", "order-7")
        .send(jms.createQueue("DLQ"), "tea");
    return listed().getFirst().id();
  }

  private List<DeadLetter.DeadMessage> listed() {
    return queue.browse(ORDERS, null, null, 10, 100);
  }

  @Test
  void aDeadLetterThatTheBrokerRejectsStaysDead() {
    DeadLetterId id = deadLetter();
    broker.refuse("m1");

    assertThatThrownBy(() -> queue.redrive(ORDERS, id)).isInstanceOf(ProblemException.class);

    assertThat(listed()).map(DeadLetter.DeadMessage::text).containsExactly("tea");
  }

  @Test
  void anOrderedMessageLeavesTheDeadLettersWithItsGroup() throws JMSException {
    try (JMSConsumer orders = jms.createConsumer(jms.createQueue(ORDERS.queue()))) {
      assertThat(queue.redrive(ORDERS, deadLetter())).isTrue();

      Message again = orders.receive(60_000);
      assertThat(again.getStringProperty("JMSXGroupID")).isEqualTo("order-7");
      assertThat(listed()).isEmpty();
    }
  }
}
