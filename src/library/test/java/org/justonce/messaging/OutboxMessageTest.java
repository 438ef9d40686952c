package org.justonce.messaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatNoException;

import com.ibm.mq.jakarta.jms.MQQueue;
import com.ibm.msg.client.jakarta.wmq.WMQConstants;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.QueueConnectionFactory;
import jakarta.jms.TemporaryQueue;
import jakarta.jms.TopicConnectionFactory;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.fixture.Proxies;
import org.justonce.messaging.jms.OutgoingMessage;
import org.justonce.messaging.jms.TransactedSender;
import org.justonce.testing.TestMessages;

/** Tests that a message which could never be sent is rejected at the call. */
class OutboxMessageTest {

  private static void assertRejected(Consumer<OutboxMessage> change) {
    OutboxMessage message = OutboxMessage.to("queue:orders");
    assertThatIllegalArgumentException()
        .isThrownBy(
            () -> {
              change.accept(message);
              TestMessages.of(message);
            });
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "order-id", "1st", "a b", "a\0", "null", "Like", "JMSCorrelationID"})
  void aPropertyNameThatJmsForbidsIsRejected(String name) {
    assertRejected(message -> message.property(name, "a"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"orderID", "größe", "_a$", "JMSXGroupID", "JMS_IBM_Format"})
  void otherPropertyNamesAreTaken(String name) throws JMSException {
    assertThat(
            TestMessages.of(OutboxMessage.to("queue:a").property(name, "a"))
                .getStringProperty(name))
        .isEqualTo("a");
  }

  @Test
  void valuesOutsideTheirRangeAreRejected() {
    assertRejected(message -> message.property("price", BigDecimal.ONE));
    assertRejected(message -> message.priority(10));
    assertRejected(message -> message.priority(-1));
    assertRejected(message -> message.timeToLive(Duration.ofNanos(1)));
    assertRejected(message -> message.timeToLive(Duration.ofSeconds(-1)));
    assertRejected(message -> message.timeToLive(Duration.ofSeconds(Long.MAX_VALUE)));
    for (String key : List.of("", " a", "a\n", "a".repeat(256))) {
      assertRejected(message -> message.orderedBy(key));
    }
  }

  @Test
  void halfASurrogatePairIsRejectedInEachString() {
    String broken = "a\ud83d";
    assertRejected(message -> message.text(broken));
    assertRejected(message -> message.property("a", broken));
    assertRejected(message -> message.correlationId(broken));
    assertRejected(message -> message.type(broken));
    assertRejected(message -> message.replyTo("queue:" + broken));
    assertRejected(message -> message.orderedBy(broken));
  }

  @ParameterizedTest
  @ValueSource(strings = {"jms/orders", "queue:", "queue:a ", "queue:a\"b", "Topic:a"})
  void aStringThatNamesNoDestinationIsRejected(String destination) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> OutboxMessage.to(destination))
        .withMessageContaining("JNDI");
  }

  @Test
  void aTemporaryDestinationIsRejected() {
    TemporaryQueue temporary = Proxies.of(TemporaryQueue.class, (_, _, _) -> "temporary");
    assertThatIllegalArgumentException().isThrownBy(() -> OutboxMessage.to(temporary));
    assertRejected(message -> message.replyTo(temporary));
  }

  @Test
  void aQueueOfIbmMqKeepsItsQueueManagerAndOptions() throws JMSException {
    MQQueue queue = new MQQueue("QM1", "ORDERS");
    queue.setTargetClient(WMQConstants.WMQ_CLIENT_NONJMS_MQ);

    MQQueue stored = new MQQueue(OutboxMessage.to(queue).withId("1").destination().name());

    assertThat(stored).isEqualTo(queue);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "&targetClient=1", "&priority=3&targetClient=1"})
  void aDestinationCannotMakeAMessageNonPersistent(String otherOptions) throws JMSException {
    MQQueue queue = new MQQueue("queue:///ORDERS?persistence=1" + otherOptions);

    MQQueue stored = new MQQueue(OutboxMessage.to(queue).withId("1").destination().name());

    queue.setPersistence(WMQConstants.WMQ_PER_APP);
    assertThat(stored).isEqualTo(queue);
  }

  @Test
  void aMessageIdAndAGroupOfTheSenderAreKept() {
    OutboxMessage message =
        OutboxMessage.to("queue:a")
            .property("messageId", "mine")
            .property("JMSXGroupID", "group")
            .orderedBy("key");
    assertThat(List.<Object>copyOf(message.withId("1").properties().values()))
        .containsExactly("mine", "group");
  }

  @Test
  void aFactoryForOneKindOfDestinationRejectsTheOther() {
    OutgoingMessage queue = OutboxMessage.to("queue:a").withId("1");
    OutgoingMessage topic = OutboxMessage.to("queue:a").replyTo("topic:a").withId("1");
    assertThatIllegalStateException()
        .isThrownBy(() -> senderOn(QueueConnectionFactory.class).requireRoute(topic))
        .withMessageContaining("only for queues");
    assertThatIllegalStateException()
        .isThrownBy(() -> senderOn(TopicConnectionFactory.class).requireRoute(queue))
        .withMessageContaining("only for topics");
    assertThatNoException()
        .isThrownBy(
            () -> {
              senderOn(QueueConnectionFactory.class).requireRoute(queue);
              senderOn(ConnectionFactory.class).requireRoute(topic);
            });
  }

  private static TransactedSender senderOn(Class<? extends ConnectionFactory> type) {
    return new TransactedSender(Proxies.of(type, (_, _, _) -> null), "id", false);
  }
}
