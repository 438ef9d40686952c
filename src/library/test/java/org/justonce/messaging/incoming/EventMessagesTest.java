package org.justonce.messaging.incoming;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.Message;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.messaging.OutboxMessage;
import org.justonce.messaging.TestedSender;
import org.justonce.messaging.WaitingEvent;
import org.justonce.testing.TestMessages;

/** Tests the ids of the messages that an outbox sends, as a broker and an inbox read them. */
class EventMessagesTest {

  private final WaitingEvent event = event("shelf-1");

  private static WaitingEvent event(String stream) {
    return TestedSender.boundFor("queue:billing", TestedSender.event(stream, 1));
  }

  private static String inboxId(Message message) throws Exception {
    return ReceivedMessage.readText(
            "billing", message, new ExpectedMessages(), new UnreadableMessageHint())
        .delivery()
        .messageId();
  }

  /** Sends the event through IBM MQ's client, which is the strictest about headers. */
  private static Message received(WaitingEvent event) throws Exception {
    IbmMq.WireMessage wire = IbmMq.send(List.of(event.to("events", "attempt"))).getFirst();
    byte[] data = new byte[wire.data().remaining()];
    wire.data().get(data);
    Message message = IbmMq.receive(wire.descriptor(), data);
    message.setJMSMessageID("ID:01");
    return message;
  }

  private static Message withIds(Message message, String id, String messageId) throws Exception {
    message.clearProperties();
    message.setStringProperty("id", id);
    message.setStringProperty("messageId", messageId);
    return message;
  }

  @Test
  void anEventHasItsIdAsMessageIdAndItsStreamAsGroup() throws Exception {
    Message message = received(event);

    assertThat(message.getStringProperty("messageId")).isEqualTo(event.id());
    assertThat(message.getStringProperty("id")).isEqualTo(event.id());
    assertThat(message.getStringProperty("JMSXGroupID")).isEqualTo("shelf-1");
    assertThat(inboxId(message)).isEqualTo(event.id());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "0057c1e9-b43a-8f1d-899b-5f8ce073b300",
        "ID:no hexadecimal number",
        "ID:",
        "id:small letters",
        "Müller & <Söhne> 😀",
        "a stream of the greatest length, which is sixty-four characters."
      })
  void anyStreamCanBeSent(String stream) throws Exception {
    Message message = received(event(stream));

    assertThat(message.getStringProperty("JMSXGroupID")).isNotEmpty();
  }

  /** So release 1.3.0 sends it, and so a dead letter of it is sent again. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anEventWithoutItsMessageIdIsKnownByItsId(boolean wasDead) throws Exception {
    Message message = withIds(received(event), event.id(), wasDead ? "ID:01" : null);

    assertThat(inboxId(message)).isEqualTo(event.id());
  }

  @Test
  void thePropertyIdOfAnotherSenderIsNoMessageId() throws Exception {
    Message message = withIds(received(event), "customer-7", null);

    assertThat(inboxId(message)).isEqualTo("ID:01");
  }

  @Test
  void aSendersOwnMessageIdBeatsTheEventsId() throws Exception {
    Message message = withIds(received(event), event.id(), "forwarded-1");

    assertThat(inboxId(message)).isEqualTo("forwarded-1");
  }

  @Test
  void theBackoffDoublesUpToFiveSeconds() {
    assertThat(List.of(0, 1, 2, 6, 7, Integer.MAX_VALUE))
        .map(count -> ReceivedEvent.backoff(count).toMillis())
        .containsExactly(100L, 100L, 200L, 3200L, 5000L, 5000L);
  }

  @Test
  void aFailedMessageWithAnOrderKeyBacksOffLikeAnEvent() {
    Message ordered = TestMessages.of(OutboxMessage.to("queue:a").text("a").orderedBy("7"));
    long begin = System.nanoTime();
    ReceivedEvent.backOff(ordered, 1);
    assertThat(Duration.ofNanos(System.nanoTime() - begin))
        .isGreaterThanOrEqualTo(ReceivedEvent.backoff(1));
  }
}
