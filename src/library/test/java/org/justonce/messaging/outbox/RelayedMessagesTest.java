package org.justonce.messaging.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import jakarta.jms.BytesMessage;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSProducer;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.jms.TextMessage;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Enumeration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.justonce.fixture.OnPostgres;
import org.justonce.fixture.Proxies;
import org.justonce.fixture.TestDatabase;
import org.justonce.fixture.Transactions;
import org.justonce.messaging.Outbox;
import org.justonce.messaging.OutboxMessage;
import org.justonce.messaging.StoredEvent;
import org.justonce.messaging.TestedMessaging;
import org.justonce.messaging.VmBroker;
import org.justonce.messaging.WaitingEvent;
import org.justonce.messaging.jms.TransactedSender;
import org.justonce.platform.Database;
import org.justonce.sql.StoredInstant;
import org.justonce.throttle.Pace;

/** Relays a host's own messages from a real database to a real broker, without a topic. */
@OnPostgres
class RelayedMessagesTest {

  private static final long PATIENCE_MS = 60_000;
  private static final Duration MOMENT = Duration.ofMillis(1);

  private final VmBroker broker = new VmBroker();
  private final JMSContext jms = broker.factory().createContext();
  private final Queue orders = jms.createQueue("orders");
  private final JMSConsumer consumer = jms.createConsumer(orders);

  private Transactions transactions;
  private Outbox outbox;
  private OutboxRows rows;
  private Relay relay;

  @BeforeEach
  void use(TestDatabase database) {
    database.execute("DELETE FROM outbox");
    transactions = new Transactions(database);
    outbox = TestedMessaging.outbox(transactions);
    rows = new OutboxRows(database);
    relay = relayOn(broker.factory());
  }

  @AfterEach
  void end() {
    jms.close();
    broker.close();
  }

  private Relay relayOn(ConnectionFactory factory) {
    return relayOn(factory, Optional.empty(), 10);
  }

  private Relay relayOn(ConnectionFactory factory, Optional<String> topic, int batch) {
    TransactedSender sender = new TransactedSender(factory, "_AMQ_DUPL_ID", true);
    return new Relay(
        "relay", rows, new Database(), sender, topic, Duration.ofMinutes(10), batch, new Pace());
  }

  private String send(OutboxMessage message) {
    return transactions.commit(() -> outbox.send(message));
  }

  private Message relayed() {
    relay.run();
    return consumer.receive(PATIENCE_MS);
  }

  /** The test's broker rejects a message by the property {@code id}. */
  private OutboxMessage ordered(String text) {
    return OutboxMessage.to(orders).text(text).property("id", text).orderedBy("7");
  }

  /** Returns the texts that have arrived, which all come before a message that is sent now. */
  private List<String> arrived() {
    jms.createProducer().send(orders, "end");
    List<String> texts = new ArrayList<>();
    while (!texts.contains("end")) {
      texts.add(consumer.receiveBody(String.class, PATIENCE_MS));
    }
    return texts.subList(0, texts.size() - 1);
  }

  private static Map<String, Object> propertiesAndHeaders(Message message) throws JMSException {
    Map<String, Object> all = new HashMap<>();
    Enumeration<?> names = message.getPropertyNames();
    for (Object name : Collections.list(names)) {
      all.put((String) name, message.getObjectProperty((String) name));
    }
    all.put("body", message.getBody(String.class));
    all.put("destination", message.getJMSDestination());
    all.put("correlation", message.getJMSCorrelationID());
    all.put("reply to", message.getJMSReplyTo());
    all.put("JMS type", message.getJMSType());
    all.put("priority", message.getJMSPriority());
    all.put("mode", message.getJMSDeliveryMode());
    all.put("expires", message.getJMSExpiration() > 0);
    return all;
  }

  @Test
  void theReceiverSeesWhatADirectSendGivesPlusTheIds() throws JMSException {
    String text = "\"größe\"\0\n😀";
    Queue replies = jms.createQueue("replies ü");
    Map<String, Object> properties =
        Map.of(
            "text",
            text,
            "truth",
            true,
            "one",
            (byte) 1,
            "two",
            (short) 2,
            "four",
            4,
            "eight",
            8L,
            "single",
            0.1f,
            "twice",
            Double.NEGATIVE_INFINITY);
    JMSProducer producer =
        jms.createProducer()
            .setJMSCorrelationID("c-1")
            .setJMSReplyTo(replies)
            .setJMSType("order")
            .setPriority(7)
            .setTimeToLive(Duration.ofDays(1).toMillis());
    properties.forEach(producer::setProperty);
    producer.send(orders, text);
    Map<String, Object> expected = propertiesAndHeaders(consumer.receive(PATIENCE_MS));
    OutboxMessage message =
        OutboxMessage.to(orders)
            .text(text)
            .correlationId("c-1")
            .replyTo(replies)
            .type("order")
            .priority(7)
            .timeToLive(Duration.ofDays(1));
    properties.forEach(message::property);

    String id = send(message);
    Message received = relayed();

    expected.putAll(Map.of("messageId", id, "_AMQ_DUPL_ID", id));
    assertThat(propertiesAndHeaders(received)).isEqualTo(expected);
    assertThat(Instant.ofEpochMilli(received.getJMSExpiration()))
        .isCloseTo(Instant.now().plus(Duration.ofDays(1)), within(Duration.ofMinutes(10)));
    assertThat(rows.find(id).state()).isEqualTo(StoredEvent.State.SENT);
  }

  @Test
  void bytesAndAMissingBodyArriveAsSuchAndInheritNoHeaders() throws JMSException {
    byte[] body = {0, -1, 127};
    send(
        OutboxMessage.to(orders)
            .bytes(body)
            .priority(9)
            .timeToLive(Duration.ofDays(1))
            .orderedBy("7"));
    send(OutboxMessage.to(orders).orderedBy("7"));

    Message first = relayed();
    Message second = consumer.receive(PATIENCE_MS);

    assertThat(first).isInstanceOf(BytesMessage.class);
    assertThat(first.getBody(byte[].class)).isEqualTo(body);
    assertThat(first.getStringProperty("JMSXGroupID")).isEqualTo("7");
    assertThat(((TextMessage) second).getText()).isNull();
    assertThat(second.getJMSPriority()).isEqualTo(Message.DEFAULT_PRIORITY);
    assertThat(second.getJMSExpiration()).isZero();
  }

  @Test
  void aRejectedMessageShowsItsAttemptsAndReasonUntilItIsDiscarded() {
    broker.refuse("first");
    String id = send(ordered("first"));
    send(ordered("second"));
    relay.run();
    relay.run();

    StoredEvent.Sending stuck = rows.sending(id);
    assertThat(rows.find(id).state()).isEqualTo(StoredEvent.State.WAITING);
    assertThat(stuck.destination()).isEqualTo("queue:orders");
    assertThat(stuck.attempts()).isEqualTo(2);
    assertThat(stuck.lastError()).contains("refused");

    rows.discard(id);
    broker.refuseNothing();
    relay.run();
    assertThat(arrived()).containsExactly("second");
  }

  /** More batches than a pass has, each of which is due again as soon as it was rejected. */
  @Test
  @Timeout(120)
  void aLargeBacklogOfRejectedMessagesKeepsNoOtherBack(TestDatabase database) {
    rows =
        new OutboxRows(database) {
          @Override
          public void rest(String owner, Collection<WaitingEvent> heads) {
            release(owner, heads);
          }
        };
    broker.refuse("lost");
    for (int i = 0; i < 52; i++) {
      send(OutboxMessage.to(orders).property("id", "lost"));
    }
    send(OutboxMessage.to(orders).text("last"));

    relayOn(broker.factory(), Optional.empty(), 1).run();

    assertThat(arrived()).containsExactly("last");
  }

  @Test
  void aMissingTopicHoldsUpOnlyItsEvents() {
    broker.neverCreate("missing");
    rows.append("e1", "a", 1);
    send(ordered("first"));
    relay = relayOn(broker.factory(), Optional.of("missing"), 10);

    relay.run();

    assertThat(arrived()).containsExactly("first");
    assertThat(rows.sending("e1").lastError()).contains("no topic with name missing");
    assertThat(relay.reachesBroker()).isFalse();
  }

  @Test
  void aConnectionThatFailsCountsAsAnAttempt() {
    AtomicInteger connections = new AtomicInteger();
    ConnectionFactory failing =
        Proxies.of(
            ConnectionFactory.class,
            (_, _, _) -> {
              if (connections.incrementAndGet() > 1) {
                throw new JMSException("no route");
              }
              return broker.factory().createConnection();
            });
    String id = send(ordered("first"));

    assertThatThrownBy(relayOn(failing)::run).isInstanceOf(JMSRuntimeException.class);

    assertThat(rows.sending(id).attempts()).isOne();
    assertThat(rows.sending(id).lastError()).contains("no route");
  }

  @Test
  void anExpiredMessageIsNeitherSentNorMarkedAsSentAndLetsNoOtherOvertake() {
    broker.refuse("2");
    List<String> ids =
        List.of(
            send(ordered("1").timeToLive(MOMENT)),
            send(ordered("2")),
            send(ordered("3").timeToLive(MOMENT)),
            send(ordered("4")));
    Instant expired = StoredInstant.now().plus(MOMENT);
    await().until(() -> StoredInstant.now().isAfter(expired));

    relay.run();
    relay.run();
    assertThat(statesOf(ids)).containsExactly("EXPIRED", "WAITING", "WAITING", "WAITING");

    broker.refuseNothing();
    relay.run();
    assertThat(statesOf(ids)).containsExactly("EXPIRED", "SENT", "EXPIRED", "SENT");
    assertThat(arrived()).containsExactly("2", "4");
  }

  private List<String> statesOf(List<String> ids) {
    return ids.stream().map(id -> rows.find(id).state().name()).toList();
  }
}
