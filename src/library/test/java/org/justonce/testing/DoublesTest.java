package org.justonce.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.jms.BytesMessage;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.json.JsonValue;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.justonce.idempotency.Once;
import org.justonce.idempotency.Once.KeyInUseException;
import org.justonce.messaging.Delivery;
import org.justonce.messaging.DeliveryFailedException;
import org.justonce.messaging.IdempotentReceiver;
import org.justonce.messaging.Inbox;
import org.justonce.messaging.MessageIdReusedException;
import org.justonce.messaging.OutboxMessage;

/** Tests that the doubles keep the promises of the beans that they stand for. */
class DoublesTest {

  private static final Duration DAY = Duration.ofDays(1);

  private final RecordingOutbox outbox = new RecordingOutbox();
  private final IdempotentReceiver receiver = InMemory.receiver();
  private final List<String> effects = new ArrayList<>();

  private void receive(String consumer, Message message) {
    receiver.receive(consumer, message, delivery -> effects.add(delivery.body()));
  }

  @Test
  void aRecordedMessageReadsAsAReceivedOne() throws JMSException {
    OutboxMessage message =
        OutboxMessage.to(TestMessages.queue("orders"))
            .bytes(new byte[] {1, 2})
            .property("count", 7)
            .replyTo("topic:replies")
            .correlationId("c");
    String id = outbox.send(message);
    message.property("count", 8);

    BytesMessage sent = (BytesMessage) outbox.sent().getFirst();
    assertThat(sent.getJMSDestination()).isEqualTo(TestMessages.queue("orders"));
    assertThat(sent.getJMSReplyTo()).isEqualTo(TestMessages.topic("replies"));
    assertThat(sent.getJMSCorrelationID()).isEqualTo("c");
    assertThat(sent.getStringProperty("messageId")).isEqualTo(id);
    assertThat(sent.getLongProperty("count")).isEqualTo(7);
    assertThat(sent.getBody(byte[].class)).containsExactly(1, 2);
    assertThat(List.of(sent.readBytes(new byte[3]), sent.readBytes(new byte[3])))
        .containsExactly(2, -1);
    assertThatThrownBy(() -> sent.getIntProperty("other"))
        .isInstanceOf(NumberFormatException.class);
  }

  @Test
  void anEventIsRecordedInItsEnvelopeAndItsNumberIsTaken() {
    Runnable append =
        () -> outbox.append("7", 1, "paid", Instant.EPOCH, JsonValue.EMPTY_JSON_OBJECT);
    append.run();
    assertThatIllegalArgumentException().isThrownBy(append::run);

    outbox.sent().forEach(event -> receive("billing", event));
    assertThat(effects).singleElement().asString().contains("\"type\":\"paid\"");
  }

  @Test
  void aMessageTakesEffectOnceForEachConsumer() {
    receive("billing", TestMessages.text("m1", "a"));
    receive("billing", TestMessages.text("m1", "a"));
    receive("shipping", TestMessages.text("m1", "a"));
    receiver.receive(
        "billing", TestMessages.text("m2", "b"), _ -> "m1", _ -> "a", _ -> effects.add("b"));

    assertThat(effects).containsExactly("a", "a");
    assertThatThrownBy(() -> receive("billing", TestMessages.text("m1", "other")))
        .isInstanceOfSatisfying(
            DeliveryFailedException.class,
            e -> assertThat(e.failure()).isInstanceOf(MessageIdReusedException.class));
  }

  @Test
  void aMessageWhoseEffectFailedCanBeDeliveredAgain() {
    Message message = TestMessages.text("m1", "a");
    assertThatThrownBy(() -> receiver.receive("billing", message, _ -> effects.removeFirst()))
        .isInstanceOf(DeliveryFailedException.class);

    receive("billing", message);
    assertThat(effects).containsExactly("a");
  }

  @Test
  void anInboxsEffectMayReturnNull() {
    Inbox inbox = InMemory.inbox();
    Delivery delivery = new Delivery("billing", "m1", "a");

    assertThat(inbox.<String>once(delivery, () -> null)).isEmpty();
    assertThat(inbox.once(delivery, () -> "again")).isEmpty();
  }

  @Test
  void aResultCountsForItsRetentionUnlessItsEffectFailed() {
    AtomicReference<Instant> now = new AtomicReference<>(Instant.EPOCH);
    Once once = InMemory.once(now::get);
    AtomicInteger runs = new AtomicInteger();
    Once.Effect<Integer, RuntimeException> call =
        () -> once.call("fees", "1", DAY, Integer.class, runs::incrementAndGet);

    assertThatThrownBy(() -> once.call("fees", "1", DAY, Integer.class, call))
        .isInstanceOf(KeyInUseException.class);
    assertThat(List.of(call.call(), call.call())).containsExactly(1, 1);
    now.set(Instant.EPOCH.plus(DAY));
    assertThat(call.call()).isEqualTo(2);
  }
}
