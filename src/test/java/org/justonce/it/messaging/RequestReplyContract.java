package org.justonce.it.messaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.justonce.text.SharedJson.JSON;

import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.QueueRequestor;
import jakarta.jms.QueueSession;
import jakarta.jms.Session;
import jakarta.json.JsonObject;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.apache.camel.Exchange;
import org.apache.camel.component.jms.ReplyToType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.it.messaging.PlainSender.RequestIds;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.BrokerUsers;
import org.justonce.it.rig.PaymentQueue;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.jms.core.MessageCreator;

/**
 * Tests JMS request and reply with the usual correlation conventions, using Apache Camel and Spring
 * JMS. Each broker's test class implements this interface.
 */
interface RequestReplyContract {
  String ORDER_QUEUE = "justonce.orders";
  long REPLY_TIMEOUT_MS = 60_000;

  Site site();

  /** Returns a connection factory that logs in as this broker user. */
  ConnectionFactory broker(String user);

  private Requester requester(String user, String queue) {
    JmsTemplate jms = new JmsTemplate(broker(user));
    jms.setReceiveTimeout(REPLY_TIMEOUT_MS);
    String prefix = user.equals(BrokerUsers.GATEWAY) ? "payments." : "";
    return new Requester(jms, queue, prefix + UUID.randomUUID());
  }

  default Requester newOrderSender() {
    return requester(BrokerUsers.PARTNER, ORDER_QUEUE);
  }

  private static String summary(Message reply) throws JMSException {
    int status = reply.getIntProperty("status");
    return status < 300 ? String.valueOf(status) : status + " " + json(reply).getString("code");
  }

  private static JsonObject json(Message reply) throws JMSException {
    return JSON.createReader(new StringReader(reply.getBody(String.class))).readObject();
  }

  private long orderCount(Requester partner) {
    return site()
        .rows()
        .count("SELECT COUNT(*) FROM customer_order WHERE reference = ?", partner.id());
  }

  /** Waits until the sender has this many dead letters, and returns the id of the first. */
  private String awaitDeadLetters(Requester sender, int count) {
    return await("the dead letters")
        .until(
            () ->
                site()
                    .as(Api.OPERATOR)
                    .get(
                        Api.DEAD_LETTERS + "?queue=" + sender.queue() + "&messageId=" + sender.id())
                    .send()
                    .json()
                    .getJsonArray("items"),
            letters -> letters.size() == count)
        .getJsonObject(0)
        .getString("id");
  }

  @ParameterizedTest
  @CsvSource({
    "Temporary, false",
    "Shared, false",
    "Exclusive, false",
    "Temporary, true",
    "Shared, true",
    "Exclusive, true"
  })
  @Tag("landing")
  default void theDocumentedCamelRouteResendsAfterALostReplyAndGetsTheSameOrder(
      ReplyToType type, boolean byMessageId, @TempDir Path folder) throws Exception {
    Requester partner = newOrderSender();
    AtomicReference<Message> lostReply = new AtomicReference<>();
    try (CamelRoute route =
        new CamelRoute(
            folder,
            broker(BrokerUsers.PARTNER),
            jms -> {
              jms.setUseMessageIDAsCorrelationID(byMessageId);
              jms.setReplyToType(type);
              jms.setReplyTo(
                  type == ReplyToType.Temporary ? null : "answers.camel." + partner.id());
            },
            partner.jms().execute(partner::replyQueue),
            () -> lostReply.set(partner.nextReply()))) {
      Exchange exchange = route.sendOrder(partner.orderJson(1));
      assertThat(exchange.getException()).isNull();
      assertThat(exchange.getMessage().getHeader("status")).isEqualTo(201);
      assertThat(exchange.getMessage().getBody(String.class))
          .isEqualTo(lostReply.get().getBody(String.class));
      assertThat(orderCount(partner)).isOne();
      assertThat(route.sendOrder(partner.orderJson(2)).getException())
          .hasMessageContaining("order-reference-used");
    }
    partner.assertNoMoreReplies();
  }

  @Test
  default void springCorrelatesByJmsMessageIdAndGetsTheSameReplyToAResend() throws JMSException {
    Requester partner = newOrderSender();
    MessageCreator request =
        session -> {
          Message message = session.createTextMessage(partner.orderJson(1));
          message.setStringProperty("messageId", partner.id());
          return message;
        };
    Message first =
        partner.nextReply(partner.send(partner.orderJson(1), any -> {}).getJMSMessageID());
    Message second =
        partner.nextReply(partner.send(partner.orderJson(1), any -> {}).getJMSMessageID());
    Message byTemporaryQueue = partner.jms().sendAndReceive(ORDER_QUEUE, request);
    for (Message reply : List.of(first, second, byTemporaryQueue)) {
      assertThat(summary(reply)).isEqualTo("201");
      assertThat(reply.getBody(String.class)).isEqualTo(first.getBody(String.class));
      assertThat(reply.getStringProperty("messageId")).isEqualTo(partner.id());
    }
  }

  @Test
  @Timeout(value = 3, unit = TimeUnit.MINUTES)
  default void aQueueRequestorGetsTheReplyToEachOfItsRequests() throws JMSException {
    try (Connection connection = broker(BrokerUsers.PARTNER).createConnection()) {
      connection.start();
      QueueSession session =
          (QueueSession) connection.createSession(false, Session.AUTO_ACKNOWLEDGE);
      QueueRequestor requestor = new QueueRequestor(session, session.createQueue(ORDER_QUEUE));
      List<String> replies = new ArrayList<>();
      for (String id : PlainSender.newMessageIds()) {
        replies.add(summary(requestor.request(PlainSender.request(session, id))));
      }
      assertThat(replies).containsExactly("201", "422 unknown-sku", "201");
    }
  }

  /** Without a {@code messageId}, a repeated order is recognised by its reference, and gets 200. */
  @ParameterizedTest
  @CsvSource({
    "NO_ID, false, false, JMSMessageID, 200",
    "MESSAGE_ID, false, false, JMSMessageID, 201",
    "MESSAGE_ID, false, true, JMSMessageID, 201",
    "MESSAGE_ID, true, false, JMSMessageID, 201",
    "MESSAGE_ID, true, true, JMSMessageID, 201",
    "CORRELATION_ID, false, true, JMSCorrelationID, 201",
    "CORRELATE_BY_MESSAGE_ID, false, true, messageId, 201",
    "CORRELATE_BY_JMS_ID, true, false, JMSMessageID, 201"
  })
  default void eachRequestGetsOneReplyWhateverItsQueueAndExpiry(
      RequestIds ids, boolean isTemporary, boolean expires, String idName, int repeatedStatus)
      throws JMSException {
    assertThat(new PlainSender(ids, isTemporary, expires).run(broker(BrokerUsers.PARTNER)))
        .containsExactly("201 by " + idName, "422 by " + idName, repeatedStatus + " by " + idName);
  }

  @ParameterizedTest
  @ValueSource(strings = {"messageId", "JMSMessageID"})
  default void aRequestThatSetsCorrelateByGetsOneReply(String convention) throws JMSException {
    Requester partner = newOrderSender();
    Message request =
        partner.send(
            partner.orderJson(1),
            outgoing -> {
              outgoing.setStringProperty("correlateBy", convention);
              outgoing.setJMSCorrelationID("of an earlier hop");
            });
    assertThat(partner.nextReply().getJMSCorrelationID())
        .isEqualTo(convention.equals("messageId") ? partner.id() : request.getJMSMessageID());
    partner.assertNoMoreReplies();
  }

  @ParameterizedTest
  @ValueSource(strings = {"both", ""})
  default void anInvalidCorrelateByIsRejectedWithoutAnEffect(String value) throws JMSException {
    Requester partner = newOrderSender();
    Message request =
        partner.send(
            partner.orderJson(1), outgoing -> outgoing.setStringProperty("correlateBy", value));
    Message rejection = partner.nextReply(request.getJMSMessageID());
    assertThat(summary(rejection)).isEqualTo("400 malformed-request");
    assertThat(json(rejection).getString("detail")).contains("correlateBy");

    partner.send(partner.orderJson(2), _ -> {});
    assertThat(summary(partner.nextReply())).isEqualTo("201");
  }

  @Test
  default void aCorrelationIdOfBytesOrOfAnyLengthComesBack() throws JMSException {
    Requester partner = newOrderSender();
    for (byte[] id : List.of(new byte[] {0, 1, 2, 0}, new byte[] {-1, -128, 7})) {
      Message request =
          partner.send(partner.orderJson(1), outgoing -> outgoing.setJMSCorrelationIDAsBytes(id));
      Message reply = partner.nextReply();
      assertThat(summary(reply)).isEqualTo("201");
      assertThat(reply.getJMSCorrelationIDAsBytes())
          .isNotEmpty()
          .isEqualTo(request.getJMSCorrelationIDAsBytes());
    }
    partner.send(partner.orderJson(1), outgoing -> outgoing.setJMSCorrelationID("x".repeat(1_000)));
    assertThat(partner.nextReply().getJMSCorrelationID()).isEqualTo("x".repeat(1_000));
    assertThat(orderCount(partner)).isOne();
  }

  @Test
  default void concurrentCopiesOfARequestEachGetTheirReply() throws JMSException {
    Requester partner = newOrderSender();
    List<String> copies = IntStream.range(0, 8).mapToObj(i -> "copy-" + i).toList();
    partner
        .jms()
        .execute(
            session -> {
              Queue replies = partner.replyQueue(session);
              MessageProducer producer = session.createProducer(session.createQueue(ORDER_QUEUE));
              for (String copy : copies) {
                Message request = session.createTextMessage(partner.orderJson(1));
                request.setStringProperty("messageId", partner.id());
                request.setJMSCorrelationID(copy);
                request.setJMSReplyTo(replies);
                producer.send(request);
              }
              return null;
            });
    for (String copy : copies) {
      assertThat(summary(partner.nextReply(copy))).isEqualTo("201");
    }
  }

  @Test
  default void aSecondOrderUnderOneIdGetsOneRejectionAndIsADeadLetter() throws JMSException {
    Requester partner = newOrderSender();
    partner.send(partner.orderJson(1), outgoing -> outgoing.setJMSCorrelationID("first"));
    assertThat(summary(partner.nextReply("first"))).isEqualTo("201");
    for (int sent = 1; sent <= 2; sent++) {
      partner.send(partner.orderJson(2), outgoing -> outgoing.setJMSCorrelationID("second"));
      assertThat(summary(partner.nextReply("second"))).isEqualTo("409 message-id-reused");
      awaitDeadLetters(partner, sent);
    }
    partner.assertNoMoreReplies();
  }

  @Test
  default void bytesAreReadInTheirDeclaredEncodingAndNoneIsGuessed() throws JMSException {
    Requester partner = newOrderSender();
    byte[] latin1Body = partner.orderJson(1).getBytes(StandardCharsets.ISO_8859_1);
    Message rejection = partner.nextReply(partner.send(latin1Body, any -> {}).getJMSMessageID());
    assertThat(summary(rejection)).isEqualTo("400 malformed-request");
    assertThat(rejection.getBody(String.class)).contains("not UTF-8", "charset");
    Message request =
        partner.send(
            latin1Body,
            outgoing ->
                outgoing.setStringProperty("contentType", "application/json;charset=ISO-8859-1"));
    assertThat(partner.nextReply(request.getJMSMessageID()).getBody(String.class))
        .contains("Müller");
  }

  @Test
  default void anOverlongMessageIdGetsARejectionCorrelatedByThatId() throws JMSException {
    Requester partner = newOrderSender();
    partner.send(
        partner.orderJson(1),
        outgoing -> {
          outgoing.setStringProperty("messageId", "x".repeat(300));
          outgoing.setStringProperty("correlateBy", "messageId");
        });
    assertThat(summary(partner.nextReply("x".repeat(300)))).isEqualTo("400 malformed-request");
  }

  @Test
  default void aPaymentResultGetsAReplyEvenIfOnlyItsDuplicateHasAValidReplyQueue()
      throws JMSException {
    String order = site().acme().newOrder();
    String payment = Settlement.of(order).asEvent();
    Requester paymentSender = requester(BrokerUsers.GATEWAY, PaymentQueue.RESULTS);
    for (String copy : List.of("first", "second")) {
      paymentSender.send(payment, outgoing -> outgoing.setJMSCorrelationID(copy));
      Message reply = paymentSender.nextReply(copy);
      assertThat(summary(reply)).isEqualTo("200");
      assertThat(reply.getBody(String.class)).contains("\"APPLIED\"");
    }
    Requester secondPaymentSender = requester(BrokerUsers.GATEWAY, PaymentQueue.RESULTS);
    String other = site().acme().newOrder();
    String otherPayment = Settlement.of(other).asEvent();
    Queue forbiddenQueue =
        secondPaymentSender.jms().execute(session -> session.createQueue(ORDER_QUEUE));
    secondPaymentSender.send(otherPayment, outgoing -> outgoing.setJMSReplyTo(forbiddenQueue));
    await("the order is paid despite the forbidden reply queue")
        .until(() -> site().acme().statusOf(other).equals("PAID"));
    secondPaymentSender.send(otherPayment, any -> {});
    assertThat(secondPaymentSender.nextReply().getBody(String.class))
        .contains("\"DUPLICATE_DELIVERY\"");
    assertThat(List.of(site().rows().payments(order), site().rows().payments(other)))
        .allSatisfy(payments -> assertThat(payments).isOne());
  }

  @Test
  default void aRejectedPaymentResultGetsAReplyAndKeepsItsIdsAndEncodingInARedrive()
      throws JMSException {
    Requester paymentSender = requester(BrokerUsers.GATEWAY, PaymentQueue.RESULTS);
    Message request =
        paymentSender.send(
            "é".getBytes(StandardCharsets.ISO_8859_1),
            outgoing ->
                outgoing.setStringProperty(
                    "JMS_AMQP_ContentType", "text/plain;charset=ISO-8859-1"));
    Message reply = paymentSender.nextReply(request.getJMSMessageID());
    assertThat(summary(reply)).isEqualTo("400 malformed-request");
    assertThat(site().as(Api.OPERATOR).redrive(awaitDeadLetters(paymentSender, 1)).send().status())
        .isEqualTo(200);
    assertThat(json(paymentSender.nextReply(request.getJMSMessageID())).getString("detail"))
        .doesNotContain("UTF-8")
        .isEqualTo(json(reply).getString("detail"));
    awaitDeadLetters(paymentSender, 1);
  }

  /** This check applies only to brokers that accept oversized messages. */
  default void assertOversizedMessagesAreRejected() throws JMSException {
    Requester partner = newOrderSender();
    String largestAllowedBody =
        partner.orderJson(1) + " ".repeat((1 << 20) - partner.orderJson(1).length());
    Message oversized =
        partner.send(
            largestAllowedBody + " ",
            outgoing -> outgoing.setStringProperty("messageId", "long-" + partner.id()));
    assertThat(summary(partner.nextReply(oversized.getJMSMessageID())))
        .isEqualTo("413 payload-too-large");
    assertThat(orderCount(partner)).isZero();
    Message largest = partner.send(largestAllowedBody, any -> {});
    assertThat(summary(partner.nextReply(largest.getJMSMessageID()))).isEqualTo("201");
    String order = site().acme().newOrder();
    Requester paymentSender = requester(BrokerUsers.GATEWAY, PaymentQueue.RESULTS);
    paymentSender.send(Settlement.of(order).asEvent() + " ".repeat(2_000_000), any -> {});
    assertThat(summary(paymentSender.nextReply())).isEqualTo("413 payload-too-large");
    awaitDeadLetters(paymentSender, 1);
    assertThat(
            site()
                .rows()
                .run("SELECT reason FROM message_failure WHERE message_id = ?", paymentSender.id()))
        .containsExactly("The message has more than 1048576 characters.");
    assertThat(site().rows().payments(order)).isZero();
  }
}
