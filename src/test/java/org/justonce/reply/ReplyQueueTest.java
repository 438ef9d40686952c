package org.justonce.reply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.justonce.messaging.VmBroker;

/**
 * Tests offers on a real broker. A request can have two ids, and an offer briefly resends an unread
 * reply with the other id as its correlation id, in case the requester selects by that id.
 */
class ReplyQueueTest {
  private final VmBroker broker = new VmBroker();
  private Connection connection;
  private Session session;
  private ReplyQueue replies;

  @BeforeEach
  void connect() throws JMSException {
    connection = broker.factory().createConnection();
    connection.start();
    session = connection.createSession(true, Session.SESSION_TRANSACTED);
    replies = new ReplyQueue(session, session.createTemporaryQueue());
  }

  @AfterEach
  void disconnect() throws JMSException {
    connection.close();
    broker.close();
  }

  private Message reply(int number) throws JMSException {
    Message reply = session.createTextMessage("reply " + number);
    reply.setJMSCorrelationID("first-" + number);
    reply.setStringProperty(ReplyQueue.ORIGINAL_ID_PROPERTY, "first-" + number);
    reply.setStringProperty(ReplyQueue.FALLBACK_ID_PROPERTY, "other-" + number);
    return reply;
  }

  private void send(Message reply) throws JMSException {
    try (MessageProducer producer = session.createProducer(replies.queue())) {
      producer.send(reply);
      session.commit();
    }
  }

  /** The broker may be too slow for one offer, so this repeats it as the server does. */
  private Message offerUntilSelected(String correlationId) throws JMSException {
    Session sender = connection.createSession(false, Session.AUTO_ACKNOWLEDGE);
    MessageConsumer consumer =
        sender.createConsumer(replies.queue(), "JMSCorrelationID = '" + correlationId + "'");
    return await()
        .pollInSameThread()
        .until(
            () -> {
              replies.offer(replies.lastUnread());
              return consumer.receive(200);
            },
            Objects::nonNull);
  }

  @Test
  void theLastHundredRepliesAreOfferedAndNoneIsLostOrDoubled() throws JMSException {
    for (int number = 0; number <= 100; number++) {
      send(reply(number));
    }
    await()
        .pollInSameThread()
        .untilAsserted(
            () ->
                assertThat(replies.lastUnread())
                    .extracting(Message::getJMSCorrelationID)
                    .hasSize(100)
                    .startsWith("first-1"));

    assertThat(offerUntilSelected("other-1").getBody(String.class)).isEqualTo("reply 1");

    List<String> remainingBodies =
        IntStream.rangeClosed(0, 100)
            .filter(number -> number != 1)
            .mapToObj(number -> "reply " + number)
            .toList();
    await()
        .pollInSameThread()
        .untilAsserted(
            () ->
                assertThat(replies.lastUnread())
                    .extracting(reply -> reply.getBody(String.class))
                    .containsExactlyInAnyOrderElementsOf(remainingBodies));
  }

  @Test
  void anOfferPreservesTheOriginalTimestampOfAReply() throws JMSException {
    Message old = reply(1);
    old.setLongProperty("justonceTimestamp", 1);
    send(old);
    Message recent = reply(2);
    send(recent);

    await()
        .pollInSameThread()
        .untilAsserted(
            () ->
                assertThat(replies.lastUnread())
                    .extracting(Message::getJMSCorrelationID)
                    .containsExactly("first-2"));
    assertThat(offerUntilSelected("other-2").getLongProperty("justonceTimestamp"))
        .isEqualTo(recent.getJMSTimestamp());
  }

  @Test
  void theNextOfferRestoresTheIdThatAnInterruptedOfferHasChanged() throws JMSException {
    Message interrupted = reply(1);
    interrupted.setJMSCorrelationID("other-1");
    send(interrupted);

    assertThat(offerUntilSelected("first-1").getBody(String.class)).isEqualTo("reply 1");
  }
}
