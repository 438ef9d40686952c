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
import org.junit.jupiter.api.extension.ExtendWith;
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
import org.justonce.it.rig.TestBedExtension;
import org.justonce.messaging.PausedRedrive;

/** The product on ActiveMQ Classic, both configured by the documented files. */
@OwnServers
@ExtendWith(TestBedExtension.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("proof")
@Tag("not-per-server")
class ActiveMqClassicIT implements RequestReplyContract {
  private static final String ORDERS = "justonce.orders";
  private static final String ORDER =
      Api.orderBody(TestArchive.sku(5), 1)
          .replaceFirst("\\{", "{\"tenant\":\"acme\",\"reference\":\"%s\",");

  private final BrokerProcess broker;
  private final ConnectionFactory client;
  private final Site site;
  private final Set<String> seen = new HashSet<>();

  ActiveMqClassicIT(TestBed bed) throws IOException, ReflectiveOperationException {
    broker = bed.keep(BrokerProcess.startClassic());
    client = ClassicClient.of(broker);
    PostgresDatabase database = bed.postgres().create("classic");
    site =
        new Site(
            bed.start(
                ServerSetup.postgres("classic", bed.testArchive(), database)
                    .withBroker("activemq")
                    .without("justonce.broker.acceptor")
                    .with("justonce.broker.port", String.valueOf(broker.port()))
                    .with("justonce.messages.sessions", "2")
                    .with("activemq.rar", BuildOutput.fetched("activemq").toString())
                    .with("activemq.redelivery.delay.ms", "2")),
            database.rows());
  }

  @AfterAll
  void end() {
    site.server().close();
    broker.close();
  }

  @Test
  void aMessageSentTwicePaysOnceAndTheEventsArriveInOrder() {
    try (JMSContext jms = as("subscriber")) {
      JMSConsumer events = jms.createConsumer(jms.createTopic("justonce.order-events"));
      String order = site.acme().newOrder();
      String payment = Settlement.of(order).asEvent();
      Metrics before = Metrics.of(site);
      send(order, payment);
      send(order, payment);

      assertThat(next(events, order)).contains("\"order.placed\"");
      assertThat(next(events, order)).contains("\"order.paid\"");
      await()
          .until(
              () ->
                  Metrics.of(site)
                      .outcomesSince(before)
                      .containsKey(Metrics.outcome("message", "duplicate")));
      assertThat(site.rows().payments(order)).isOne();
    }
  }

  @Override
  public Site site() {
    return site;
  }

  @Override
  public ConnectionFactory broker(String user) {
    return OtherClients.loggedIn(client, user);
  }

  @Test
  void theLimitOfATextHolds() throws JMSException {
    assertThatTheLimitOfATextHolds();
  }

  @Test
  void anOrderByMessageIsAnsweredOnALastingAndOnATemporaryQueue() throws JMSException {
    try (JMSContext jms = as("partner")) {
      for (Queue answers :
          List.of(jms.createQueue("answers.partner"), jms.createTemporaryQueue())) {
        JMSConsumer consumer = jms.createConsumer(answers);
        String id = order(jms, answers);

        Message answer = consumer.receive(PATIENCE_MS);
        assertThat(answer.getIntProperty("status")).isEqualTo(201);
        assertThat(answer.getJMSCorrelationID()).isEqualTo(id);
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
  void anAnswerGoesToNoQueueOfTheApplication(String name) {
    try (JMSContext jms = as("partner")) {
      String id = order(jms, jms.createQueue(name));

      await().until(() -> dead(id, ORDERS).size() == 1);
      assertThat(dead(id, ORDERS).toString()).contains("JMSReplyTo must name one queue");
    }
  }

  @Test
  void messagesThatFailAreKeptBesideGoodOnesAndPayWhenTheyAreSentAgain() {
    site.rows().run("ALTER TABLE payment ADD CONSTRAINT broken CHECK (provider <> 'broken')");
    List<String> failing = orders(6);
    List<String> good = orders(6);
    for (int i = 0; i < failing.size(); i++) {
      send(failing.get(i), Settlement.of(failing.get(i)).withProvider("broken").asEvent());
      send(good.get(i), Settlement.of(good.get(i)).asEvent());
    }
    awaitPaidOnce(good);
    for (String id : failing) {
      await("dead " + id).until(() -> dead(id, PaymentQueue.RESULTS).size() == 1);
      assertThat(dead(id, ORDERS)).isEmpty();
      assertThat(
              site.rows()
                  .run("SELECT delivery_count FROM message_failure WHERE message_id = ?", id))
          .containsExactly("10");
    }

    site.rows().run("ALTER TABLE payment DROP CONSTRAINT broken");
    for (String id : failing) {
      assertThat(redrive(id).status()).isEqualTo(200);
      assertThat(dead(id, PaymentQueue.RESULTS)).isEmpty();
    }
    awaitPaidOnce(failing);
  }

  @Test
  void aDeadLetterStaysHoweverOftenSendingItAgainFails() {
    String id = UUID.randomUUID().toString();
    try (JMSContext jms = as("gateway")) {
      jms.createProducer()
          .setProperty("messageId", id)
          .setProperty(PausedRedrive.FAILURE, id)
          .send(jms.createQueue(PaymentQueue.RESULTS), "poison");
    }

    for (int i = 0; i < 9; i++) {
      await().until(() -> dead(id, PaymentQueue.RESULTS).size() == 1);
      String before = dead(id, PaymentQueue.RESULTS).get(0).getString("id");
      assertThat(redrive(id).summary()).isEqualTo("503 broker-unavailable");
      await()
          .untilAsserted(
              () ->
                  assertThat(dead(id, PaymentQueue.RESULTS))
                      .extracting(letter -> letter.getString("id"))
                      .containsExactly(before));
    }
  }

  @Test
  void afterAKilledBrokerEventsAreSentAndMessagesAreTakenAgain() {
    try (JMSContext jms = as("subscriber")) {
      subscription(jms).close();
    }
    broker.kill();
    String order;
    try {
      order = site.acme().newOrder();
      await().until(() -> site.server().readiness().contains("\"degraded\":true"));
    } finally {
      broker.restart();
    }
    send(order, Settlement.of(order).asEvent());

    try (JMSContext jms = as("subscriber")) {
      JMSConsumer events = subscription(jms);
      assertThat(next(events, order)).contains("\"order.placed\"");
      assertThat(next(events, order)).contains("\"order.paid\"");
    }
    assertThat(site.server().log()).contains("Reading justonce.payment-results works again");
  }

  @Test
  void aMessageInTheHandsOfAKilledServerPaysAfterItsRestart() {
    List<String> orders = orders(10);
    site.rows()
        .run(
            "CREATE FUNCTION slowly() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN PERFORM pg_sleep(3); RETURN NEW; END'");
    site.rows()
        .run(
            "CREATE TRIGGER slowly AFTER INSERT ON payment FOR EACH ROW EXECUTE FUNCTION slowly()");
    orders.forEach(order -> send(order, Settlement.of(order).asEvent()));
    await()
        .until(
            () ->
                site.rows()
                        .count(
                            "SELECT COUNT(*) FROM pg_stat_activity WHERE datname = current_database() AND wait_event = 'PgSleep'")
                    > 0);

    site.server().kill();
    site.rows().run("DROP TRIGGER slowly ON payment");
    site.server().restart();

    awaitPaidOnce(orders);
  }

  private JMSContext as(String user) {
    return client.createContext(user, ServerSetup.BROKER_PASSWORD);
  }

  private void send(String messageId, String text) {
    try (JMSContext jms = as("gateway")) {
      jms.createProducer()
          .setProperty("messageId", messageId)
          .send(jms.createQueue(PaymentQueue.RESULTS), text);
    }
  }

  private static String order(JMSContext jms, Queue answers) {
    String id = UUID.randomUUID().toString();
    jms.createProducer()
        .setProperty("messageId", id)
        .setJMSReplyTo(answers)
        .send(jms.createQueue(ORDERS), ORDER.formatted(id));
    return id;
  }

  private static JMSConsumer subscription(JMSContext jms) {
    jms.setClientID("shop");
    return jms.createDurableConsumer(jms.createTopic("justonce.order-events"), "events");
  }

  /** Classic does not drop an event that is sent again: its subscribers do. */
  private String next(JMSConsumer events, String order) {
    while (true) {
      Message event = events.receive(PATIENCE_MS);
      assertThat(event).as("an event of " + order).isNotNull();
      try {
        String text = event.getBody(String.class);
        if (text.contains(order) && seen.add(event.getStringProperty("id"))) {
          return text;
        }
      } catch (JMSException e) {
        throw new IllegalStateException(e);
      }
    }
  }

  private List<String> orders(int count) {
    return Stream.generate(site.acme()::newOrder).limit(count).toList();
  }

  private void awaitPaidOnce(List<String> orders) {
    for (String order : orders) {
      await("paid " + order).until(() -> site.acme().statusOf(order).equals("PAID"));
      assertThat(site.rows().payments(order)).isOne();
    }
  }

  private List<JsonObject> dead(String messageId, String queue) {
    Answer answer =
        site.as(Api.OPERATOR)
            .get(Api.DEAD_LETTERS + "?messageId=" + messageId + "&queue=" + queue)
            .send();
    assertThat(answer.status()).as(answer.text()).isEqualTo(200);
    return answer.json().getJsonArray("items").getValuesAs(JsonObject.class);
  }

  private Answer redrive(String messageId) {
    return site.as(Api.OPERATOR)
        .redrive(dead(messageId, PaymentQueue.RESULTS).get(0).getString("id"))
        .key(UUID.randomUUID().toString())
        .send();
  }
}
