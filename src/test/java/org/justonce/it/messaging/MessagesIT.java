package org.justonce.it.messaging;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.activemq.artemis.api.core.Message.BYTES_TYPE;
import static org.apache.activemq.artemis.api.core.Message.DEFAULT_TYPE;
import static org.apache.activemq.artemis.api.core.Message.MAP_TYPE;
import static org.apache.activemq.artemis.api.core.Message.OBJECT_TYPE;
import static org.apache.activemq.artemis.api.core.Message.STREAM_TYPE;
import static org.apache.activemq.artemis.api.core.Message.TEXT_TYPE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import jakarta.jms.JMSException;
import jakarta.jms.JMSSecurityRuntimeException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.activemq.artemis.api.core.ActiveMQException;
import org.apache.activemq.artemis.api.core.SimpleString;
import org.apache.activemq.artemis.api.core.client.ClientMessage;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.fixture.Rows;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.PaymentQueue;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.WriteFault;
import org.justonce.text.Sha256;
import org.postgresql.PGConnection;

/** What becomes of messages that are not simply settled once. */
class MessagesIT {

  private final String id = UUID.randomUUID().toString();
  private final TestBed bed;
  private final Site site;
  private final Rows rows;
  @AutoClose private final PaymentQueue queue;

  MessagesIT(TestBed bed) {
    this.bed = bed;
    this.site = bed.secondNode();
    this.rows = site.rows();
    this.queue = site.queue();
  }

  private void awaitDead(String messageId) {
    await(messageId + " in the DLQ").until(() -> queue.deadMessages().contains(messageId));
  }

  private void awaitTaken(String messageId) {
    await(messageId + " in the inbox").until(() -> inbox(messageId) == 1);
  }

  private long inbox(String messageId) {
    return rows.count("SELECT COUNT(*) FROM inbox WHERE message_id = ?", messageId);
  }

  private List<String> failure(String column) {
    return rows.run("SELECT " + column + " FROM message_failure WHERE message_id = ?", id);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "no JSON",
        "[]",
        "{\"data\":{}}",
        "{\"type\":\"payment.settled\"}",
        "{\"type\":\"payment.settled\",\"data\":{\"provider\":\"p\",\"orderId\":\"o\",\"providerRef\":\"r\"}}"
      })
  void anUnreadableMessageEndsInTheDeadLetterQueueWithItsReason(String body) {
    queue.send(id, body);
    awaitDead(id);
    assertThat(failure("reason")).singleElement().asString().isNotBlank();
    assertThat(failure("delivery_count")).containsExactly(String.valueOf(ServerSetup.FEW_ATTEMPTS));
    assertThat(inbox(id)).isZero();
  }

  private String reasonOf(String body) {
    return String.join(
        "; ",
        rows.run(
            "SELECT reason FROM message_failure WHERE message_id = ? AND body_hash = ?",
            id,
            Sha256.hex(body)));
  }

  @Test
  void noOtherMessageReachesTheReasonOfADeadOneWhateverItsSenderCallsIt() throws JMSException {
    String dead = Settlement.of("x").withAmount(-1).asEvent();
    queue.send(id, dead);
    awaitDead(id);
    String reason = reasonOf(dead);
    assertThat(reason).contains("data.amountMinor");

    queue.send(id, "poison");
    await("the other reason").until(() -> !reasonOf("poison").isEmpty());
    queue.send(id, jms -> jms.createBytesMessage());
    await("a third").until(() -> failure("reason").size() == 3);
    assertThat(reasonOf(dead)).isEqualTo(reason);

    queue.send(
        jms -> jms.createTextMessage(Settlement.of(site.acme().newOrder()).asEvent()),
        producer -> producer.setProperty("messageId", id).setProperty("justonceFailedAs", id));
    awaitTaken(id);
    queue.send(
        jms -> jms.createTextMessage(Settlement.of(site.acme().newOrder()).asEvent()),
        producer ->
            producer.setProperty("messageId", id + "-2").setProperty("justonceFailedAs", id));
    awaitTaken(id + "-2");
    site.awaitAllTaken(queue, UUID.randomUUID().toString());
    assertThat(reasonOf(dead)).isEqualTo(reason);
  }

  /** A broker that dies may lose the count of deliveries that it has not yet written down. */
  @Test
  void successForgetsAnEarlierFailureThoughTheBrokerCallsItTheFirstDelivery() {
    String event = Settlement.of(site.acme().newOrder()).asEvent();
    rows.run(
        """
        INSERT INTO message_failure
        (consumer, message_id, body_hash, delivery_count, reason, failed_at)
        VALUES ('payment-results', ?, ?, 1, 'of the tests', CURRENT_TIMESTAMP)""",
        id,
        Sha256.hex(event));
    assertThat(reasonOf(event)).isEqualTo("of the tests");
    queue.send(id, event);
    awaitTaken(id);
    assertThat(reasonOf(event)).isEmpty();
  }

  /** A full disk, a time limit for statements, and a missing privilege. */
  @ParameterizedTest
  @ValueSource(strings = {"53100", "57014", "42501"})
  @Tag("landing")
  void aMessageWaitsUntilTheDatabaseCanWriteItAgain(String sqlState) {
    Settlement payment = Settlement.of(site.acme().newOrder()).withReference(id);
    try (WriteFault disk = WriteFault.forPayment(rows, id, sqlState)) {
      queue.send(id, payment.asEvent());
      await("more tries than an effect has that breaks its connection")
          .until(() -> disk.attempts() > 3);
      assertThat(failure("reason")).isEmpty();
    }
    awaitTaken(id);
    assertThat(queue.deadMessages()).doesNotContain(id);
    assertThat(site.server().complaints())
        .filteredOn(line -> line.contains("message=" + id))
        .singleElement()
        .asString()
        .contains("could not extend file (SQLState " + sqlState + ")");
  }

  /** The row of a rival that does not end stands for a lock on the whole table. */
  @Test
  @Tag("landing")
  void aLockCostsNoDelivery() throws SQLException {
    Settlement payment = Settlement.of(site.acme().newOrder());
    try (Connection rival = bed.sharedDatabase().dataSource().getConnection();
        Statement statement = rival.createStatement()) {
      rival.setAutoCommit(false);
      statement.execute(
          "INSERT INTO inbox (consumer, message_id, body_hash, received_at)"
              + " VALUES ('payment-results', '%s', 'x', now())".formatted(id));
      queue.send(id, payment.asEvent());
      Set<String> tries = new HashSet<>();
      await("a second try")
          .until(() -> tries.addAll(transactionsBehind(rival)) && tries.size() == 2);
      assertThat(failure("reason")).isEmpty();
      rival.rollback();
    }
    awaitTaken(id);
    assertThat(site.acme().statusOf(payment.orderId())).isEqualTo("PAID");
  }

  private List<String> transactionsBehind(Connection rival) throws SQLException {
    return rows.run(
        "SELECT CAST(xact_start AS text) FROM pg_stat_activity WHERE %d = ANY(pg_blocking_pids(pid))"
            .formatted(rival.unwrap(PGConnection.class).getBackendPID()));
  }

  @Test
  void aFailedDeliveryIsOneWarningAndNothingElse() {
    queue.send(id, jms -> jms.createTextMessage("first"));
    awaitDead(id);
    site.awaitAllTaken(queue, UUID.randomUUID().toString());
    int before = site.server().log().length();
    List<String> complaintsBefore = site.server().complaints();
    queue.send(id + "\n[forged]", "poison");
    String likeAHiddenOne = id + "-AMQ212009-AMQ222149";
    queue.send(likeAHiddenOne, "poison");
    awaitDead(id + "\n[forged]");
    awaitDead(likeAHiddenOne);
    site.awaitAllTaken(queue, UUID.randomUUID().toString());
    List<String> complaints = new ArrayList<>(site.server().complaints());
    complaintsBefore.forEach(complaints::remove);
    assertThat(complaints)
        .hasSize(2 * ServerSetup.FEW_ATTEMPTS)
        .allMatch(line -> line.contains("IdempotentReceiver"))
        .allMatch(line -> line.matches(".* \\[message=[!-~]+ trace=[0-9a-f]{32}] Delivery .*"))
        .filteredOn(
            line -> line.contains("of message " + likeAHiddenOne + " to payment-results failed"))
        .hasSize(ServerSetup.FEW_ATTEMPTS);
    assertThat(site.server().log().substring(before).lines())
        .noneMatch(line -> line.startsWith("\tat ") || line.startsWith("[forged]"));
  }

  @ParameterizedTest
  @EnumSource
  void theBrokerRefusesWhatNoListenerCouldReadAndItsNeighboursAreSettled(Unreadable kind) {
    queue.send(id + "-1", Settlement.of(site.acme().newOrder()).asEvent());
    assertThatThrownBy(
            () ->
                queue.sendRaw(
                    kind.type,
                    message -> {
                      message.putStringProperty("messageId", id);
                      kind.content.accept(message);
                    }))
        .isInstanceOf(ActiveMQException.class)
        .hasMessageContaining("The broker refuses this message.");
    queue.send(id + "-2", Settlement.of(site.acme().newOrder()).asEvent());
    awaitTaken(id + "-1");
    awaitTaken(id + "-2");
    assertThat(queue.deadMessages()).doesNotContain(id);
  }

  private enum Unreadable {
    TEXT_WITHOUT_A_BODY(TEXT_TYPE, message -> {}),
    TEXT_SHORTER_THAN_IT_SAYS(
        TEXT_TYPE,
        message -> {
          message.getBodyBuffer().writeByte((byte) 1);
          message.getBodyBuffer().writeInt(1_000);
        }),
    TEXT_OF_NEGATIVE_LENGTH(
        TEXT_TYPE,
        message -> {
          message.getBodyBuffer().writeByte((byte) 1);
          message.getBodyBuffer().writeInt(-2);
        }),
    LARGE_TEXT_SHORTER_THAN_IT_SAYS(
        TEXT_TYPE,
        message -> {
          message.getBodyBuffer().writeByte((byte) 1);
          message.getBodyBuffer().writeInt(Integer.MAX_VALUE - 1);
          message.getBodyBuffer().writeBytes(new byte[300_000]);
        }),
    COMPRESSED(
        TEXT_TYPE,
        message -> {
          message.getBodyBuffer().writeNullableSimpleString(SimpleString.of("poison"));
          message.putBooleanProperty("_AMQ_LARGE_COMPRESSED", true);
        }),
    MAP(
        MAP_TYPE,
        message -> {
          message.getBodyBuffer().writeByte((byte) 1);
          message.getBodyBuffer().writeInt(77);
        }),
    LARGER_THAN_A_SERVER_SHOULD_READ(
        TEXT_TYPE,
        message -> {
          message.getBodyBuffer().writeByte((byte) 1);
          message.getBodyBuffer().writeInt(3_000_000);
          message.getBodyBuffer().writeBytes(new byte[3_000_000]);
        }),
    OF_NO_TYPE((byte) 99, message -> message.getBodyBuffer().writeByte((byte) 1));

    private final byte type;
    private final Consumer<ClientMessage> content;

    Unreadable(byte type, Consumer<ClientMessage> content) {
      this.type = type;
      this.content = content;
    }
  }

  @ParameterizedTest
  @ValueSource(bytes = {DEFAULT_TYPE, OBJECT_TYPE, BYTES_TYPE, STREAM_TYPE})
  void aBodyOfAnotherKindIsDeadWithItsReasonEvenIfItIsBroken(byte type) throws ActiveMQException {
    queue.sendRaw(
        type,
        message -> {
          message.putStringProperty("messageId", id);
          message.getBodyBuffer().writeInt(5_000);
          message.getBodyBuffer().writeByte((byte) 99);
        });
    awaitDead(id);
    assertThat(failure("reason"))
        .containsExactly(
            type == BYTES_TYPE
                ? "The message is not a text message, and its bytes are not UTF-8. Declare their encoding in the property charset, by a name such as ISO-8859-1."
                : "The message is not a text message.");
    assertThat(site.as(Api.OPERATOR).get(Api.DEAD_LETTERS + "?messageId=" + id).send().text())
        .contains("\"messageId\":\"" + id);
  }

  @Test
  void aLargeTextIsTakenByTheBrokerAndRead() {
    String event =
        Settlement.of(site.acme().newOrder())
            .asEvent()
            .replace("\"data\":{", "\"large\":\"" + "é".repeat(300_000) + "\",\"data\":{");
    queue.send(id, event);
    awaitTaken(id);
  }

  /** It would note every message with whatever its sender has written. */
  @Test
  void theBrokersAuditIsOff() {
    queue.send(id, "poison");
    awaitDead(id);
    assertThat(site.server().log().lines())
        .filteredOn(line -> line.contains("org.apache.activemq.audit"))
        .allMatch(line -> line.contains("TraceSpecification"));
  }

  @Test
  void theReasonSaysWhichMemberIsWrong() {
    queue.send(id, Settlement.of("x").withAmount(-1).asEvent());
    awaitDead(id);
    assertThat(failure("reason")).singleElement().asString().contains("data.amountMinor");
  }

  @Test
  void messagesBehindAnUnreadableOneAreSettled() {
    List<String> orders = Stream.generate(site.acme()::newOrder).limit(10).toList();
    for (int i = 0; i < orders.size(); i++) {
      if (i == 2) {
        queue.send(id, "poison");
      }
      queue.send(id + "-" + i, Settlement.of(orders.get(i)).asEvent());
    }
    for (int i = 0; i < orders.size(); i++) {
      awaitTaken(id + "-" + i);
    }
    awaitDead(id);
    assertThat(orders).allMatch(order -> site.acme().statusOf(order).equals("PAID"));
  }

  @Test
  void theSameIdWithAnotherBodyIsDeadAndTheFirstEffectStands() {
    String paid = site.acme().newOrder();
    String other = site.acme().newOrder();
    queue.send(id, Settlement.of(paid).asEvent());
    awaitTaken(id);
    queue.send(id, Settlement.of(other).asEvent());
    awaitDead(id);

    assertThat(failure("reason")).singleElement().asString().contains("another body");
    assertThat(site.acme().statusOf(paid)).isEqualTo("PAID");
    assertThat(site.acme().statusOf(other)).isEqualTo("INVENTORY_RESERVED");
    assertThat(rows.payments(paid)).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource({"justonce,wrong", "somebody,password-of-the-tests", ","})
  void nobodyGetsInWithoutUserAndPassword(String user, String password) {
    try (var factory = new ActiveMQConnectionFactory(site.server().setup().brokerUrl())) {
      assertThatThrownBy(() -> factory.createContext(user, password))
          .isInstanceOf(JMSSecurityRuntimeException.class);
    }
  }

  @Test
  void aTextInBytesIsAText() {
    String order = site.acme().newOrder();
    queue.send(
        id,
        jms -> {
          var message = jms.createBytesMessage();
          try {
            message.writeBytes(Settlement.of(order).asEvent().getBytes(UTF_8));
          } catch (JMSException e) {
            throw new IllegalStateException(e);
          }
          return message;
        });
    awaitTaken(id);
    assertThat(site.acme().statusOf(order)).isEqualTo("PAID");
  }

  @Test
  void aMessageWithoutTextIsDead() {
    queue.send(id, jms -> jms.createBytesMessage());
    awaitDead(id);
    assertThat(failure("reason")).singleElement().asString().contains("not a text message");
  }

  @Test
  void aTextMessageWithNothingInItIsDead() {
    queue.send(id, jms -> jms.createTextMessage());
    awaitDead(id);
    assertThat(failure("reason")).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(ints = {256, ' ', '\n', 0})
  void aMessageWhoseIdCannotBeUsedIsDeadWithAReasonOfItsOwn(int lengthOrCharacter) {
    String unusable =
        id + (lengthOrCharacter > ' ' ? "x".repeat(256) : Character.toString(lengthOrCharacter));
    String event = Settlement.of(site.acme().newOrder()).asEvent();
    queue.send(unusable, event);
    awaitDead(unusable);
    assertThat(
            rows.count(
                "SELECT COUNT(*) FROM message_failure WHERE message_id = ? AND reason LIKE 'The"
                    + " message id%'",
                "unusable-id-" + Sha256.hex(unusable).substring(0, 32)))
        .isEqualTo(1);
  }

  @Test
  void aMessageWithoutAnIdOfItsOwnIsKnownByItsJmsId() throws JMSException {
    String order = site.acme().newOrder();
    String jmsId = queue.sendWithJmsId(Settlement.of(order).asEvent());
    awaitTaken(jmsId);
    assertThat(site.acme().statusOf(order)).isEqualTo("PAID");
  }

  @Test
  void anIdThatIsNullIsNone() throws JMSException {
    String jmsId =
        queue.send(
            jms -> jms.createTextMessage("poison"),
            producer -> producer.setProperty("messageId", (String) null));
    await("its failure under its JMS id")
        .until(
            () ->
                rows.count("SELECT COUNT(*) FROM message_failure WHERE message_id = ?", jmsId)
                    == 1);
  }

  @Test
  void anEventOfAnUnknownTypeIsAcknowledgedAndRemembered() {
    queue.send(id, "{\"type\":\"payment.refund.opened\",\"data\":{\"anything\":1}}");
    awaitTaken(id);
    site.awaitAllTaken(queue, id);
  }

  @Test
  void membersThatNobodyKnowsAreIgnored() {
    String order = site.acme().newOrder();
    String event =
        Settlement.of(order)
            .asEvent()
            .replace("\"data\":{", "\"new\":[1],\"data\":{\"alsoNew\":{\"a\":null},");
    queue.send(id, event);
    awaitTaken(id);
    assertThat(site.acme().statusOf(order)).isEqualTo("PAID");
  }

  @Test
  void moneyForACancelledOrderIsKeptUnapplied() {
    String order = site.acme().newOrder();
    site.acme().cancel(order).send();
    assertUnapplied(Settlement.of(order), "order-state-conflict");
    assertThat(site.acme().statusOf(order)).isEqualTo("CANCELLED");
  }

  @Test
  void moneyForAnUnknownOrderIsKeptUnapplied() {
    assertUnapplied(Settlement.of(UUID.randomUUID().toString()), "order-not-found");
  }

  @Test
  void moneyForATextThatIsNoOrderIdIsKeptUnapplied() {
    assertUnapplied(Settlement.of("order 4711, paid by phone"), "order-not-found");
  }

  @Test
  void moneyOfAnotherAmountIsKeptUnapplied() {
    String order = site.acme().newOrder();
    assertUnapplied(Settlement.of(order).withAmount(Api.PRICE - 1), "amount-mismatch");
    assertThat(site.acme().statusOf(order)).isEqualTo("INVENTORY_RESERVED");
  }

  private void assertUnapplied(Settlement payment, String reason) {
    queue.send(id, payment.asEvent());
    queue.send(id + "-again", payment.asEvent());
    awaitTaken(id);
    awaitTaken(id + "-again");
    site.awaitAllTaken(queue, id);
    Function<String, List<String>> column =
        name ->
            rows.run(
                "SELECT " + name + " FROM payment WHERE provider_ref = ?", payment.providerRef());
    assertThat(column.apply("status")).containsExactly("UNAPPLIED");
    assertThat(column.apply("reason")).containsExactly(reason);
    assertThat(column.apply("claimed_order_id")).containsExactly(payment.orderId());
    assertThat(column.apply("amount_minor")).containsExactly(String.valueOf(payment.amountMinor()));
    assertThat(column.apply("raw_event")).containsExactly(payment.asEvent());
  }

  @Test
  void anUnappliedPaymentIsNotAppliedByTheApiEither() {
    String order = site.acme().newOrder();
    Settlement tooLittle = Settlement.of(order).withAmount(1);
    queue.send(id, tooLittle.asEvent());
    awaitTaken(id);
    Answer answer = site.acme().pay(tooLittle.withAmount(Api.PRICE)).send();
    assertThat(answer.summary()).isEqualTo("409 payment-reference-used");
    assertThat(site.acme().statusOf(order)).isEqualTo("INVENTORY_RESERVED");
  }
}
