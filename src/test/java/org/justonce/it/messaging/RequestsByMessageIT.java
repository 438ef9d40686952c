package org.justonce.it.messaging;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.jms.ConnectionFactory;
import jakarta.json.JsonObject;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import javax.sql.DataSource;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.MessagePartner;
import org.justonce.it.rig.PaymentQueue;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;

/** Tests orders and stock movements that partners send by JMS. */
class RequestsByMessageIT implements RequestReplyContract {

  private static final String ORDERS = "justonce.orders";
  private static final String MOVEMENTS = "justonce.stock-movements";

  private final String id = UUID.randomUUID().toString();
  private final String sku = TestArchive.sku(43);
  private final DataSource database;
  private final Site app;
  @AutoClose private final MessagePartner partner;

  RequestsByMessageIT(TestBed bed) {
    this.database = bed.sharedDatabase().dataSource();
    this.app = bed.onPostgres();
    this.partner = MessagePartner.of(app);
  }

  @Override
  public Site site() {
    return app;
  }

  /** The embedded broker has one user. */
  @Override
  public ConnectionFactory broker(String user) {
    return ThirdPartyClients.withCredentials(
        new ActiveMQConnectionFactory(app.server().setup().brokerUrl()), ServerSetup.BROKER_USER);
  }

  private String orderJson(int quantity) {
    return """
        {"tenant":"acme","reference":"%s","currency":"EUR","lines":[{"sku":"%s","quantity":%d}]}"""
        .formatted(id, sku, quantity);
  }

  @Test
  void aRepeatedOrderIsPlacedOnceAndGetsAReplyEachTime() {
    long totalUnits = app.rows().pieces(sku);
    MessagePartner.Reply first = partner.request(ORDERS, "1-" + id, orderJson(1));
    assertThat(first.status()).isEqualTo(201);
    assertThat(first.body())
        .isEqualTo(app.acme().get(Api.ORDERS + "/" + first.body().getString("id")).send().json());
    assertThat(partner.request(ORDERS, "1-" + id, orderJson(1))).isEqualTo(first);

    MessagePartner.Reply replyToOtherId = partner.request(ORDERS, "2-" + id, orderJson(1));
    assertThat(replyToOtherId.status()).isEqualTo(200);
    assertThat(replyToOtherId.body()).isEqualTo(first.body());
    assertThat(partner.request(ORDERS, "3-" + id, orderJson(2)).summary())
        .isEqualTo("409 order-reference-used");
    assertThat(app.rows().count("SELECT COUNT(*) FROM customer_order WHERE reference = ?", id))
        .isOne();
    assertThat(app.rows().pieces(sku)).isEqualTo(totalUnits);
    await("no reply is to be sent again")
        .until(
            () ->
                app.rows()
                        .count(
                            "SELECT COUNT(*) FROM reply WHERE message_id LIKE ? AND due_at IS NOT NULL",
                            "%-" + id)
                    == 0);
    partner.assertNoMoreReplies();
  }

  /** Consumers must leave database connections free for reads and health checks. */
  @Test
  @Tag("landing")
  void allQueuesShareOneLimitOfDatabaseConnections() throws SQLException {
    long messages = 8;
    try (Connection lockHolder = database.getConnection();
        Statement statement = lockHolder.createStatement()) {
      lockHolder.setAutoCommit(false);
      statement.execute("SELECT 1 FROM product WHERE sku = '%s' FOR UPDATE".formatted(sku));
      for (int i = 0; i < messages; i++) {
        partner.send(ORDERS, "order-" + i + id, orderJson(1).replace(id, i + id));
        String movement = "{\"sku\":\"%s\",\"quantity\":1,\"reference\":\"%s\"}";
        partner.send(MOVEMENTS, "moved-" + i + id, movement.formatted(sku, i + id));
      }
      await("both queues together use only the five connections allowed for one")
          .during(Duration.ofSeconds(2))
          .until(() -> app.waitingForLocks() == 5);
      lockHolder.rollback();
    }
    await("all messages are consumed")
        .until(
            () ->
                app.rows().count("SELECT COUNT(*) FROM inbox WHERE message_id LIKE ?", "%-_" + id)
                    == 2 * messages);
    // drain the replies; otherwise they would fail on the deleted queue and be logged during
    // another test
    for (int i = 0; i < 2 * messages; i++) {
      partner.receive();
    }
  }

  /** A repeated message gets the stored rejection, even though there is enough stock by then. */
  @Test
  void aRejectionIsReplayedForTheSameMessage() {
    String largeOrder = orderJson(1_000_000).replace(sku, "rare-" + id);
    String product = "/api/v1/products/rare-" + id;
    String movement =
        "{\"sku\":\"rare-%s\",\"quantity\":1000000,\"reference\":\"1\"}".formatted(id);
    app.as(Api.OPERATOR)
        .call(
            "PUT",
            product,
            "{\"name\":\"R\",\"currency\":\"EUR\",\"priceMinor\":1}".getBytes(UTF_8))
        .header("Content-Type", "application/json")
        .send();
    assertThat(partner.request(ORDERS, "1-" + id, largeOrder).summary())
        .isEqualTo("409 insufficient-inventory");
    assertThat(partner.request(MOVEMENTS, "m-" + id, movement).status()).isEqualTo(201);
    assertThat(partner.request(ORDERS, "1-" + id, largeOrder).summary())
        .isEqualTo("409 insufficient-inventory");
    assertThat(partner.request(ORDERS, "1-" + id, largeOrder).toString()).contains("shortages");
    assertThat(partner.request(ORDERS, "2-" + id, largeOrder).status()).isEqualTo(201);
    assertThat(partner.request(MOVEMENTS, "n-" + id, movement).status()).isEqualTo(200);
    JsonObject stock = app.acme().get(product).send().json();
    assertThat(List.of(stock.getInt("available"), stock.getInt("reserved")))
        .containsExactly(0, 1_000_000);
  }

  /** The overdue order is about to expire and free its reference, so the conflict is transient. */
  @Test
  void aTransientFailureIsRetriedInsteadOfSentAsAReply() {
    String firstOrderId = partner.request(ORDERS, "1-" + id, orderJson(1)).body().getString("id");
    app.rows()
        .run(
            "UPDATE customer_order SET expires_at = created_at - INTERVAL '1 hour' WHERE id = '"
                + firstOrderId
                + "'");
    partner.send(ORDERS, "2-" + id, orderJson(1));
    // The tests' few delivery attempts can end before the expiry, so the sender repeats after it.
    String expired = "SELECT COUNT(*) FROM customer_order WHERE id = ? AND status = 'EXPIRED'";
    await().until(() -> app.rows().count(expired, firstOrderId) == 1);
    MessagePartner.Reply reply = partner.request(ORDERS, "2-" + id, orderJson(1));
    assertThat(reply.summary()).isEqualTo("201");
    assertThat(reply.body().getString("id")).isNotEqualTo(firstOrderId);
  }

  @Test
  void validationErrorsAreReportedPerField() {
    MessagePartner.Reply rejected =
        partner.request(
            ORDERS, id, "{\"tenant\":\"user:x\",\"currency\":\"EUR\",\"lines\":[],\"a\":1}");
    assertThat(rejected.summary()).isEqualTo("422 validation-failed");
    assertThat(rejected.body().getJsonArray("errors").getValuesAs(JsonObject.class))
        .extracting(error -> error.getString("field") + " " + error.getString("code"))
        .containsExactly("tenant form", "lines size", "a unknown-member", "reference required");
    assertThat(
            partner
                .request(ORDERS, "y-" + id, orderJson(1).replace("acme", "acmee"))
                .body()
                .toString())
        .contains("unknown-tenant");
    assertThat(partner.request(ORDERS, "x-" + id, "no json").summary())
        .isEqualTo("400 malformed-request");
  }

  /** An operator finds the dead letter, and redrives it after creating the missing product. */
  @Test
  void aRejectedMessageWithoutAReplyQueueBecomesADeadLetter() {
    String movement = "{\"sku\":\"gone-%s\",\"quantity\":1,\"reference\":\"1\"}".formatted(id);
    try (PaymentQueue queue = PaymentQueue.at(app.server().setup().brokerUrl(), MOVEMENTS)) {
      queue.send(id, movement);
      await("the dead letter").until(() -> queue.deadMessages().contains(id));
    }
    Api operator = app.as(Api.OPERATOR);
    assertThat(operator.get(Api.DEAD_LETTERS + "?messageId=" + id).send().json().toString())
        .as("dead letters of the default queue, which is that of payment results")
        .contains("\"items\":[]");
    JsonObject deadLetter =
        operator
            .get(Api.DEAD_LETTERS + "?queue=" + MOVEMENTS + "&messageId=" + id)
            .send()
            .items()
            .get(0);
    assertThat(deadLetter.getJsonObject("failure").getString("reason")).contains("gone-" + id);

    app.as(Api.OPERATOR)
        .call(
            "PUT",
            "/api/v1/products/gone-" + id,
            "{\"name\":\"G\",\"currency\":\"EUR\",\"priceMinor\":1}".getBytes(UTF_8))
        .header("Content-Type", "application/json")
        .send();
    String path =
        Api.DEAD_LETTERS + "/" + deadLetter.getString("id") + "/redrive?queue=" + MOVEMENTS;
    assertThat(operator.post(path).send().json().getString("outcome")).isEqualTo("REDRIVEN");
    await("the redriven movement has added the stock")
        .until(
            () ->
                app.acme().get("/api/v1/products/gone-" + id).send().json().getInt("available")
                    == 1);
  }

  @Test
  void anUndeliverableReplyDoesNotBlockOtherReplies() {
    try (MessagePartner disconnectedPartner = MessagePartner.of(app)) {
      disconnectedPartner.send(ORDERS, "0-" + id, orderJson(1));
    }
    await("the disconnected partner's message is consumed")
        .until(
            () ->
                app.rows().count("SELECT COUNT(*) FROM inbox WHERE message_id = ?", "0-" + id)
                    == 1);
    assertThat(partner.request(ORDERS, "1-" + id, orderJson(1)).status()).isIn(200, 201);
    assertThat(partner.request(ORDERS, "0-" + id, orderJson(1)).status()).isIn(200, 201);
  }

  @Test
  void noReplyIsSentToAQueueThatThisApplicationReads() {
    partner.sendWithReplyQueue("justonce.payment-results", ORDERS, id, orderJson(1));
    try (PaymentQueue queue = app.queue()) {
      await("the dead letter").until(() -> queue.deadMessages().contains(id));
    }
    assertThat(app.rows().count("SELECT COUNT(*) FROM customer_order WHERE reference = ?", id))
        .isZero();
  }
}
