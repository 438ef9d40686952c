package org.justonce.it.messaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.BrokerProcess;
import org.justonce.it.rig.BuildOutput;
import org.justonce.it.rig.Metrics;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.PaymentQueue;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;
import org.justonce.messaging.deadletter.PausedRedrive;

/** Tests Justonce on ActiveMQ Classic, with the configuration files from the manual. */
@OwnServers
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("proof")
@Tag("not-per-server")
class ActiveMqClassicIT implements RequestReplyContract {
  private static final String ORDER_QUEUE = "justonce.orders";
  private static final String ORDER_TEMPLATE =
      Api.orderBody(TestArchive.sku(5), 1)
          .replaceFirst("\\{", "{\"tenant\":\"acme\",\"reference\":\"%s\",");

  private final BrokerProcess broker;
  private final ConnectionFactory connectionFactory;
  private final Site app;
  private final Set<String> seenEventIds = new HashSet<>();

  ActiveMqClassicIT(TestBed bed) throws IOException, ReflectiveOperationException {
    broker = bed.keep(BrokerProcess.startClassic());
    connectionFactory = ClassicClient.connectionFactory(broker);
    PostgresDatabase database = bed.postgres().create("classic");
    app =
        new Site(
            bed.start(
                ServerSetup.postgres("classic", bed.testArchive(), database)
                    .withBroker("activemq")
                    .without("justonce.broker.acceptor")
                    .with("justonce.broker.port", String.valueOf(broker.port()))
                    .with("justonce.messages.sessions", "2")
                    .with("activemq.rar", BuildOutput.downloadFolder("activemq").toString())
                    .with("activemq.redelivery.delay.ms", "2")),
            database.rows());
  }

  @AfterAll
  void close() {
    app.server().close();
    broker.close();
  }

  @Test
  void aMessageSentTwicePaysOnceAndTheEventsArriveInOrder() {
    try (JMSContext jms = connectAs("subscriber")) {
      JMSConsumer events = jms.createConsumer(jms.createTopic("justonce.order-events"));
      String order = app.acme().newOrder();
      String payment = Settlement.of(order).asEvent();
      Metrics before = Metrics.of(app);
      sendPayment(order, payment);
      sendPayment(order, payment);

      assertThat(nextEvent(events, order)).contains("\"order.placed\"");
      assertThat(nextEvent(events, order)).contains("\"order.paid\"");
      String duplicateOutcome = Metrics.outcome("message", "duplicate");
      await().until(() -> Metrics.of(app).outcomesSince(before).containsKey(duplicateOutcome));
      assertThat(app.rows().payments(order)).isOne();
    }
  }

  @Override
  public Site site() {
    return app;
  }

  @Override
  public ConnectionFactory broker(String user) {
    return ThirdPartyClients.withCredentials(connectionFactory, user);
  }

  @Test
  void oversizedMessagesAreRejected() throws JMSException {
    assertOversizedMessagesAreRejected();
  }

  @Test
  void anOrderMessageGetsItsReplyOnAPermanentOrATemporaryQueue() throws JMSException {
    try (JMSContext jms = connectAs("partner")) {
      for (Queue replyQueue :
          List.of(jms.createQueue("answers.partner"), jms.createTemporaryQueue())) {
        JMSConsumer consumer = jms.createConsumer(replyQueue);
        String id = sendOrder(jms, replyQueue);

        Message reply = consumer.receive(REPLY_TIMEOUT_MS);
        assertThat(reply.getIntProperty("status")).isEqualTo(201);
        assertThat(reply.getJMSCorrelationID()).isEqualTo(id);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "answers.partner,justonce.payment-results",
        "answers.partner,\1justonce.orders",
        "DLQ.mine",
        "*.orders"
      })
  void aReplyIsNeverSentToOneOfTheApplicationsQueues(String name) {
    try (JMSContext jms = connectAs("partner")) {
      String id = sendOrder(jms, jms.createQueue(name));

      await().until(() -> deadLetters(id, ORDER_QUEUE).size() == 1);
      assertThat(deadLetters(id, ORDER_QUEUE).toString())
          .contains("JMSReplyTo must name one queue");
    }
  }

  @Test
  void failingMessagesDoNotBlockOthersAndTakeEffectAfterARedrive() {
    app.rows().run("ALTER TABLE payment ADD CONSTRAINT broken CHECK (provider <> 'broken')");
    List<String> failing = placeOrders(6);
    List<String> good = placeOrders(6);
    for (int i = 0; i < failing.size(); i++) {
      sendPayment(failing.get(i), Settlement.of(failing.get(i)).withProvider("broken").asEvent());
      sendPayment(good.get(i), Settlement.of(good.get(i)).asEvent());
    }
    awaitPaidOnce(good);
    for (String id : failing) {
      await("dead letter " + id).until(() -> deadLetters(id, PaymentQueue.RESULTS).size() == 1);
      assertThat(deadLetters(id, ORDER_QUEUE)).isEmpty();
      assertThat(
              app.rows().run("SELECT delivery_count FROM message_failure WHERE message_id = ?", id))
          .containsExactly("10");
    }

    app.rows().run("ALTER TABLE payment DROP CONSTRAINT broken");
    for (String id : failing) {
      assertThat(redrive(id).status()).isEqualTo(200);
      assertThat(deadLetters(id, PaymentQueue.RESULTS)).isEmpty();
    }
    awaitPaidOnce(failing);
  }

  @Test
  void aDeadLetterSurvivesRepeatedFailedRedrives() {
    String id = UUID.randomUUID().toString();
    try (JMSContext jms = connectAs("gateway")) {
      jms.createProducer()
          .setProperty("messageId", id)
          .setProperty(PausedRedrive.FAILURE, id)
          .send(jms.createQueue(PaymentQueue.RESULTS), "poison");
    }

    for (int i = 0; i < 9; i++) {
      await().until(() -> deadLetters(id, PaymentQueue.RESULTS).size() == 1);
      String before = deadLetters(id, PaymentQueue.RESULTS).get(0).getString("id");
      assertThat(redrive(id).summary()).isEqualTo("503 broker-unavailable");
      await()
          .untilAsserted(
              () ->
                  assertThat(deadLetters(id, PaymentQueue.RESULTS))
                      .extracting(letter -> letter.getString("id"))
                      .containsExactly(before));
    }
  }

  @Test
  void sendingAndConsumingResumeAfterABrokerCrash() {
    try (JMSContext jms = connectAs("subscriber")) {
      subscription(jms).close();
    }
    broker.kill();
    String order;
    try {
      order = app.acme().newOrder();
      await().until(() -> app.server().readiness().contains("\"degraded\":true"));
    } finally {
      broker.restart();
    }
    sendPayment(order, Settlement.of(order).asEvent());

    try (JMSContext jms = connectAs("subscriber")) {
      JMSConsumer events = subscription(jms);
      assertThat(nextEvent(events, order)).contains("\"order.placed\"");
      assertThat(nextEvent(events, order)).contains("\"order.paid\"");
    }
    await().until(() -> app.server().log().contains("The broker is available again"));
  }

  @Test
  void aMessageInProgressDuringAServerCrashTakesEffectAfterTheRestart() {
    List<String> orders = placeOrders(10);
    app.rows()
        .run(
            "CREATE FUNCTION slowly() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN PERFORM pg_sleep(3); RETURN NEW; END'");
    app.rows()
        .run(
            "CREATE TRIGGER slowly AFTER INSERT ON payment FOR EACH ROW EXECUTE FUNCTION slowly()");
    orders.forEach(order -> sendPayment(order, Settlement.of(order).asEvent()));
    String sleepingSessionsSql =
        "SELECT COUNT(*) FROM pg_stat_activity WHERE datname = current_database() AND wait_event = 'PgSleep'";
    await().until(() -> app.rows().count(sleepingSessionsSql) > 0);

    app.server().kill();
    app.rows().run("DROP TRIGGER slowly ON payment");
    app.server().restart();

    awaitPaidOnce(orders);
  }

  private JMSContext connectAs(String user) {
    return connectionFactory.createContext(user, ServerSetup.BROKER_PASSWORD);
  }

  private void sendPayment(String messageId, String text) {
    try (JMSContext jms = connectAs("gateway")) {
      jms.createProducer()
          .setProperty("messageId", messageId)
          .send(jms.createQueue(PaymentQueue.RESULTS), text);
    }
  }

  private static String sendOrder(JMSContext jms, Queue replyQueue) {
    String id = UUID.randomUUID().toString();
    jms.createProducer()
        .setProperty("messageId", id)
        .setProperty("correlateBy", "messageId")
        .setJMSReplyTo(replyQueue)
        .send(jms.createQueue(ORDER_QUEUE), ORDER_TEMPLATE.formatted(id));
    return id;
  }

  private static JMSConsumer subscription(JMSContext jms) {
    jms.setClientID("shop");
    return jms.createDurableConsumer(jms.createTopic("justonce.order-events"), "events");
  }

  /** Returns the order's next event. Skips duplicates, which ActiveMQ Classic does not drop. */
  private String nextEvent(JMSConsumer events, String order) {
    while (true) {
      Message event = events.receive(REPLY_TIMEOUT_MS);
      assertThat(event).as("an event of " + order).isNotNull();
      try {
        String text = event.getBody(String.class);
        if (text.contains(order) && seenEventIds.add(event.getStringProperty("id"))) {
          return text;
        }
      } catch (JMSException e) {
        throw new IllegalStateException(e);
      }
    }
  }

  private List<String> placeOrders(int count) {
    return Stream.generate(app.acme()::newOrder).limit(count).toList();
  }

  private void awaitPaidOnce(List<String> orders) {
    for (String order : orders) {
      await("paid " + order).until(() -> app.acme().statusOf(order).equals("PAID"));
      assertThat(app.rows().payments(order)).isOne();
    }
  }

  private List<JsonObject> deadLetters(String messageId, String queue) {
    return app.as(Api.OPERATOR)
        .get(Api.DEAD_LETTERS + "?messageId=" + messageId + "&queue=" + queue)
        .send()
        .assertStatus(200)
        .items();
  }

  private Answer redrive(String messageId) {
    return app.as(Api.OPERATOR)
        .redrive(deadLetters(messageId, PaymentQueue.RESULTS).get(0).getString("id"))
        .key(UUID.randomUUID().toString())
        .send();
  }
}
