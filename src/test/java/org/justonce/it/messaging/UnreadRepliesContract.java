package org.justonce.it.messaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageProducer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.it.messaging.PlainSender.Ids;
import org.justonce.it.messaging.PlainSender.Reading;
import org.justonce.it.rig.BrokerUsers;

/** On Artemis, a reply that nobody takes is offered under the other id of its request. */
interface UnreadRepliesContract extends RequestReplyContract {
  @ParameterizedTest
  @CsvSource({"SELECTS_OWN_ID, false, true", "SELECTS_JMS_ID, true, false"})
  default void aSenderThatSelectsByTheOtherIdGetsItsReplies(
      Reading reading, boolean isTemporary, boolean expires) throws JMSException {
    assertThat(
            new PlainSender(Ids.MESSAGE_ID, reading, isTemporary, expires)
                .run(broker(BrokerUsers.PARTNER), Duration.ofMillis(PATIENCE_MS)))
        .isEqualTo(PlainSender.RIGHT_REPLIES);
  }

  @Test
  default void aSenderThatReadsLateFindsEachReplyOnceInOrderAndUnderItsFirstId()
      throws JMSException {
    Requester partner = partner();
    List<String> sent = new ArrayList<>();
    for (String id : PlainSender.requests()) {
      sent.add(sendExpiring(partner, id));
      // Only the original of a reply has a duplicate id.
      await("the end of an offer")
          .pollInSameThread()
          .untilAsserted(
              () -> {
                List<Message> unread = unread(partner);
                assertThat(unread).extracting(Message::getJMSCorrelationID).isEqualTo(sent);
                assertThat(unread)
                    .extracting(one -> one.propertyExists("_AMQ_DUPL_ID"))
                    .containsOnly(false);
              });
    }
    for (String expected : PlainSender.RIGHT_REPLIES) {
      assertThat(PlainSender.summary(partner.next())).isEqualTo(expected);
    }
    partner.assertThatNothingMoreCame();
  }

  /** Returns the JMSMessageID of the request. */
  default String sendExpiring(Requester partner, String id) {
    return partner
        .jms()
        .execute(
            session -> {
              Message request = PlainSender.request(session, id);
              request.setJMSReplyTo(partner.replies(session));
              MessageProducer producer = session.createProducer(session.createQueue(QUEUE));
              producer.setTimeToLive(Duration.ofHours(1).toMillis());
              producer.send(request);
              return request.getJMSMessageID();
            });
  }

  private static List<Message> unread(Requester partner) {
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
