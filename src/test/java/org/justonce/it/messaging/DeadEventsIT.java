package org.justonce.it.messaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.activemq.artemis.core.server.ActiveMQServer;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.justonce.fixture.Ports;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.BrokerUsers;
import org.justonce.it.rig.ConsolePages;
import org.justonce.it.rig.ExampleBroker;
import org.justonce.it.rig.Metrics;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.PaymentQueue;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestBed;

/** Tests dead letters at a broker that gives every message up after its first delivery. */
@OwnServers
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("proof")
@Tag("not-per-server")
class DeadEventsIT {

  private static final String TOPIC = "justonce.order-events";
  private static final long TIMEOUT_MS = 60_000;

  private final int port = Ports.free();
  private final ActiveMQConnectionFactory client =
      new ActiveMQConnectionFactory("tcp://127.0.0.1:" + port);
  private ActiveMQServer broker;
  private Site site;
  private Api operator;

  @BeforeAll
  void start(TestBed bed, @TempDir Path folder) throws Exception {
    broker =
        ExampleBroker.start(
            folder,
            port,
            xml ->
                xml.replaceAll(
                    "(?s)(<address-setting match=\"(#|answers.#|justonce.order-events)\">.*?<max-delivery-attempts>)-?\\d+",
                    "$11"));
    PostgresDatabase database = bed.postgres().create("dead_events");
    site =
        new Site(
            bed.start(
                ServerSetup.postgres("dead-events", bed.testArchive(), database)
                    .withBroker("remote")
                    .without("justonce.broker.acceptor")
                    .with("justonce.broker.port", String.valueOf(port))),
            database.rows());
    operator = site.as(Api.OPERATOR);
  }

  @AfterAll
  void stop() throws Exception {
    site.server().close();
    client.close();
    broker.stop();
  }

  private JMSContext session(String user) {
    return client.createContext(user, ServerSetup.BROKER_PASSWORD, JMSContext.SESSION_TRANSACTED);
  }

  private List<JsonObject> list(String query) {
    Answer page = operator.get(Api.DEAD_LETTERS + "?queue=" + query).send();
    assertThat(page.status()).as(page.text()).isEqualTo(200);
    return page.items();
  }

  private List<JsonObject> awaitListed(String queue, int count) {
    return await().until(() -> list(queue), letters -> letters.size() == count);
  }

  private String redrive(JsonObject letter) {
    Answer response =
        operator
            .post(
                "%s/%s/redrive?queue=%s"
                    .formatted(Api.DEAD_LETTERS, letter.getString("id"), letter.getString("queue")))
            .send();
    assertThat(response.status()).as(response.text()).isEqualTo(200);
    return response.json().getString("outcome");
  }

  @Test
  void eachSubscribersDeadEventIsSeenAndCanBeSentAgain() throws JMSException {
    try (JMSContext jms = session(BrokerUsers.SUBSCRIBER)) {
      JMSConsumer shop = jms.createSharedDurableConsumer(jms.createTopic(TOPIC), "shop");
      JMSConsumer erp = jms.createSharedDurableConsumer(jms.createTopic(TOPIC), "erp");
      String order = site.acme().newOrder();
      Message event = shop.receive(TIMEOUT_MS);
      String id = event.getStringProperty("id");
      assertThat(erp.receive(TIMEOUT_MS)).isNotNull();
      jms.rollback();

      List<JsonObject> letters = awaitListed(TOPIC, 2);
      assertThat(letters)
          .allSatisfy(letter -> assertThat(letter.getString("messageId")).isEqualTo(id))
          .allSatisfy(letter -> assertThat(letter.getString("orderId")).isEqualTo(order))
          .extracting(letter -> letter.getString("recipient"))
          .containsExactlyInAnyOrder("shop", "erp");
      assertThat(list(TOPIC + "&after=" + letters.getLast().getString("id"))).isEmpty();
      assertThat(list(PaymentQueue.RESULTS + "&messageId=" + id)).isEmpty();
      await().until(() -> Metrics.of(site).value("justonce_dead_letters") >= 2);
      ConsolePages console = ConsolePages.of(site, Api.OPERATOR);
      assertThat(console.read("dead-letters.xhtml?queue=" + TOPIC))
          .contains(id, "The receiver of erp did not accept it");
      assertThat(console.read("index.xhtml")).contains("2 dead letters of order-events");

      assertThat(redrive(letters.getLast())).isEqualTo("REDRIVEN");
      assertThat(redrive(letters.getLast())).isEqualTo("NOT_DEAD");
      assertThat(list(TOPIC)).containsExactly(letters.getFirst());
      for (JMSConsumer subscriber : List.of(shop, erp)) {
        Message again = subscriber.receive(TIMEOUT_MS);
        assertThat(again.getBody(String.class)).isEqualTo(event.getBody(String.class));
        assertThat(again.getStringProperty("messageId")).isEqualTo(id);
        assertThat(again.getStringProperty("id")).isEqualTo(id);
        assertThat(again.getStringProperty("JMSXGroupID")).isEqualTo(order);
      }
      jms.commit();
    }
  }

  @Test
  void aDeadReplyIsSeenAndGoesBackToItsQueue() throws JMSException {
    try (JMSContext jms = session(BrokerUsers.PARTNER)) {
      JMSConsumer replies = jms.createConsumer(jms.createQueue("answers.erp"));
      Message request = jms.createTextMessage("{}");
      jms.createProducer()
          .setJMSReplyTo(jms.createQueue("answers.erp"))
          .send(jms.createQueue("justonce.orders"), request);
      jms.commit();
      assertThat(replies.receive(TIMEOUT_MS)).isNotNull();
      jms.rollback();

      JsonObject letter = awaitListed("answers", 1).getFirst();
      assertThat(letter.getString("recipient")).isEqualTo("answers.erp");
      assertThat(redrive(letter)).isEqualTo("REDRIVEN");

      Message again = replies.receive(TIMEOUT_MS);
      assertThat(again.getIntProperty("status")).isEqualTo(422);
      assertThat(again.getJMSCorrelationID()).isEqualTo(request.getJMSMessageID());
      assertThat(again.getStringProperty("messageId")).isEqualTo(request.getJMSMessageID());
      jms.commit();
    }
  }

  @Test
  void aMessageWithAnInvalidCorrelateByAndNoReplyAddressIsADeadLetter() {
    Map<String, String> senders =
        Map.of("justonce.orders", BrokerUsers.PARTNER, PaymentQueue.RESULTS, BrokerUsers.GATEWAY);
    senders.forEach(
        (queue, user) -> {
          try (JMSContext jms = session(user)) {
            jms.createProducer()
                .setProperty("correlateBy", "both")
                .send(jms.createQueue(queue), Settlement.of("x").asEvent());
            jms.commit();
          }
          assertThat(awaitListed(queue, 1).getFirst().getJsonObject("failure").getString("reason"))
              .contains("correlateBy");
        });
  }
}
