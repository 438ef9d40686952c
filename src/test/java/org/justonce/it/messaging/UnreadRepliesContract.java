package org.justonce.it.messaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.it.messaging.PlainSender.ReplyMatching;
import org.justonce.it.messaging.PlainSender.RequestIds;
import org.justonce.it.rig.BrokerUsers;

/**
 * Tests unread replies on Artemis. A request has two ids: its JMSMessageID and its {@code
 * messageId} property. If a reply correlated by one id stays unread, the server "offers" it, which
 * means that it briefly requeues the reply under the other id.
 */
interface UnreadRepliesContract extends RequestReplyContract {
  @ParameterizedTest
  @CsvSource({"SELECTS_OWN_ID, false, true", "SELECTS_JMS_ID, true, false"})
  default void aSenderThatSelectsByTheOtherIdGetsItsReplies(
      ReplyMatching matching, boolean usesTemporaryQueue, boolean setsTimeToLive)
      throws JMSException {
    assertThat(
            new PlainSender(RequestIds.MESSAGE_ID, matching, usesTemporaryQueue, setsTimeToLive)
                .run(broker(BrokerUsers.PARTNER), Duration.ofMillis(REPLY_TIMEOUT_MS)))
        .isEqualTo(PlainSender.EXPECTED_REPLIES);
  }

  @Test
  default void aSenderWithSeveralOpenRequestsSelectsTheOldestReplyFirst() throws JMSException {
    Requester partner = newOrderSender();
    List<String> ids = List.of("a" + partner.id(), "unknown-" + partner.id(), "c" + partner.id());
    for (String id : ids) {
      sendAndAwaitReply(partner, id);
    }
    List<String> replies = new ArrayList<>();
    for (String id : ids) {
      Message reply = partner.nextReply(id);
      assertThat(reply.getStringProperty("messageId")).isEqualTo(id);
      replies.add(PlainSender.summary(reply));
    }
    assertThat(replies).isEqualTo(PlainSender.EXPECTED_REPLIES);
    partner.assertNoMoreReplies();
  }

  /** A consumer that is opened during an offer would get the reply under the wrong id. */
  @Test
  default void aReplyIsNotTouchedWhileItsQueueHasNoConsumer() throws JMSException {
    Requester lateReader = newOrderSender();
    String request = sendAndAwaitReply(lateReader, lateReader.id());
    // Once these later replies have been offered, the first reply was due for an offer too.
    aSenderThatSelectsByTheOtherIdGetsItsReplies(ReplyMatching.SELECTS_OWN_ID, false, true);
    Message reply = lateReader.nextReply();
    assertThat(reply.getJMSCorrelationID()).isEqualTo(request);
    assertThat(wasOffered(reply)).isFalse();
  }

  @Test
  default void aSenderThatReadsLateFindsEachReplyOnceInOrderAndUnderItsFirstId()
      throws JMSException {
    Requester partner = newOrderSender();
    List<String> jmsMessageIds = new ArrayList<>();
    try (Connection idleConnection = broker(BrokerUsers.PARTNER).createConnection()) {
      openIdleConsumer(idleConnection, partner);
      for (String id : PlainSender.newMessageIds()) {
        jmsMessageIds.add(sendRequestWithTimeToLive(partner, id));
        await("the end of an offer")
            .pollInSameThread()
            .untilAsserted(
                () -> {
                  List<Message> unread = browseReplies(partner);
                  assertThat(unread)
                      .extracting(Message::getJMSCorrelationID)
                      .isEqualTo(jmsMessageIds);
                  assertThat(unread)
                      .extracting(UnreadRepliesContract::wasOffered)
                      .containsOnly(true);
                });
      }
    }
    for (String expected : PlainSender.EXPECTED_REPLIES) {
      assertThat(PlainSender.summary(partner.nextReply())).isEqualTo(expected);
    }
    partner.assertNoMoreReplies();
  }

  /** Opens a consumer on the partner's reply queue with a selector that matches nothing. */
  private static void openIdleConsumer(Connection connection, Requester partner)
      throws JMSException {
    Session session = connection.createSession(false, Session.AUTO_ACKNOWLEDGE);
    session.createConsumer(partner.replyQueue(session), "FALSE");
  }

  /** An offer requeues the reply without its duplicate detection id. */
  private static boolean wasOffered(Message reply) throws JMSException {
    return !reply.propertyExists("_AMQ_DUPL_ID");
  }

  private String sendAndAwaitReply(Requester partner, String id) {
    String request = sendRequestWithTimeToLive(partner, id);
    await()
        .untilAsserted(
            () ->
                assertThat(browseReplies(partner))
                    .extracting(Message::getJMSCorrelationID)
                    .contains(request));
    return request;
  }

  /** Sends an order request that expires in an hour, and returns its JMSMessageID. */
  default String sendRequestWithTimeToLive(Requester partner, String id) {
    return partner
        .jms()
        .execute(
            session -> {
              Message request = PlainSender.request(session, id);
              request.setJMSReplyTo(partner.replyQueue(session));
              MessageProducer producer = session.createProducer(session.createQueue(ORDER_QUEUE));
              producer.setTimeToLive(Duration.ofHours(1).toMillis());
              producer.send(request);
              return request.getJMSMessageID();
            });
  }

  private static List<Message> browseReplies(Requester partner) {
    return partner
        .jms()
        .browse(
            "answers." + partner.id(),
            (session, browser) -> {
              Enumeration<?> all = browser.getEnumeration();
              return Collections.list(all).stream().map(Message.class::cast).toList();
            });
  }
}
