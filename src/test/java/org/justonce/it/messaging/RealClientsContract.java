package org.justonce.it.messaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.vertx.ext.stomp.Frame;
import jakarta.jms.JMSException;
import jakarta.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.qpid.protonj2.client.Message;
import org.apache.qpid.protonj2.client.exceptions.ClientException;
import org.apache.qpid.protonj2.types.Binary;
import org.apache.qpid.protonj2.types.UnsignedLong;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.BrokerProcess;
import org.justonce.it.rig.BrokerUsers;
import org.justonce.it.rig.MessagePartner;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;

/** Tests orders from third-party JMS, AMQP and STOMP clients, with the manual's broker setup. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class RealClientsContract {
  static final String ORDERS = "justonce.orders";

  final BrokerProcess broker;
  final BrokerConsole brokerAdmin;
  final ThirdPartyClients partner;
  final Site app;
  String id; // Each test has its own, and uses it as message id and order reference.

  RealClientsContract(TestBed bed, String name, BrokerProcess broker) {
    this.broker = bed.keep(broker);
    brokerAdmin = new BrokerConsole(broker.url());
    brokerAdmin.giveUpSoon(ORDERS); // The broker dead-letters a message after two deliveries.
    partner = new ThirdPartyClients(broker, BrokerUsers.PARTNER);
    PostgresDatabase database = bed.postgres().create(name);
    app =
        new Site(
            bed.start(
                ServerSetup.postgres(name, bed.testArchive(), database)
                    .withBroker("remote")
                    .with("justonce.broker.port", String.valueOf(broker.port()))),
            database.rows());
  }

  @BeforeEach
  void newId() {
    id = UUID.randomUUID().toString();
  }

  @AfterAll
  void close() {
    app.server().close();
    broker.close();
  }

  String orderJson(String tenant) {
    return """
        {"tenant":"%s","reference":"%s","currency":"EUR","lines":[{"sku":"%s","quantity":1}]}"""
        .formatted(tenant, id, TestArchive.sku(0));
  }

  JsonObject awaitDeadLetter(String messageId) {
    return await("the dead letter")
        .until(
            () ->
                app.as(Api.OPERATOR)
                    .get("/api/v1/admin/dead-letters?queue=justonce.orders&messageId=" + messageId)
                    .send()
                    .json()
                    .getJsonArray("items"),
            items -> !items.isEmpty())
        .getJsonObject(0);
  }

  @Test
  void aSpringClientGetsItsReplyOnATemporaryQueue() throws JMSException {
    var reply =
        partner.withJmsTemplate(
            jms ->
                jms.sendAndReceive(
                    ORDERS, session -> session.createTextMessage(orderJson("acme"))));

    assertThat(reply.getIntProperty("status")).isEqualTo(201);
  }

  @Test
  void aMapMessageIsRejectedWithAnExplanation() throws JMSException {
    var reply =
        partner.withJmsTemplate(
            jms ->
                jms.sendAndReceive(
                    ORDERS,
                    session ->
                        jms.getMessageConverter().toMessage(Map.of("tenant", "acme"), session)));

    assertThat(reply.getIntProperty("status")).isEqualTo(400);
    assertThat(reply.getBody(String.class)).contains("not a text message");
  }

  static List<Object> amqpIds() {
    return List.of("4001", "ID:host:1", UUID.randomUUID(), UnsignedLong.valueOf(4001));
  }

  /** A second 201 proves that the inbox deduplicated: a repeated order reference gets 200. */
  @ParameterizedTest
  @MethodSource("amqpIds")
  void theIdOfAnAmqpMessageDeduplicatesAndCorrelates(Object messageId) throws ClientException {
    for (int i = 0; i < 2; i++) {
      Message<String> reply =
          partner.requestByAmqp(ORDERS, Message.create(orderJson("acme")).messageId(messageId));

      assertThat(reply.property("status")).isEqualTo(201);
      assertThat(reply.correlationId()).isEqualTo(messageId);
    }
  }

  @Test
  void anAmqpMessageMayHaveABinaryCorrelationIdAndACharset() throws ClientException {
    Binary correlationId = new Binary(new byte[] {0, -1, 7});
    Message<byte[]> request =
        Message.create(orderJson("acme").getBytes(StandardCharsets.UTF_16LE))
            .contentType("application/json;charset=UTF-16LE")
            .messageId(id)
            .correlationId(correlationId);
    Message<String> reply = partner.requestByAmqp(ORDERS, request);
    assertThat(reply.property("status")).isEqualTo(201);
    assertThat(reply.correlationId()).isEqualTo(correlationId);
  }

  @Test
  void anAmqpDeadLetterHasAReasonAndKeepsItsMessageIdInARedrive() throws ClientException {
    partner.sendByAmqp(ORDERS, Message.create(orderJson("nobody")).messageId(id));
    JsonObject deadLetter = awaitDeadLetter(id);
    assertThat(deadLetter.toString()).contains("no tenant with an API key");

    assertThat(
            app.as(Api.OPERATOR)
                .post(
                    "/api/v1/admin/dead-letters/"
                        + deadLetter.getString("id")
                        + "/redrive?queue=justonce.orders",
                    "{}")
                .send()
                .text())
        .contains("REDRIVEN");

    assertThat(awaitDeadLetter(id).getString("id")).isNotEqualTo(deadLetter.getString("id"));
  }

  /** The broker produces the last prefix when a client does not escape the colon. */
  @ParameterizedTest
  @ValueSource(strings = {"", "queue://", "/queue/", "queue//"})
  void aStompReplyQueueMayHaveAnyCommonPrefix(String prefix) {
    Frame reply =
        partner.requestByStomp(
            ORDERS,
            Map.of("messageId", id, "reply-to", prefix + "answers." + id),
            orderJson("acme"),
            "answers." + id);

    assertThat(reply.getHeaders())
        .containsEntry("status", "201")
        .containsEntry("correlation-id", id);
  }

  @Test
  void aPartnerCannotOrderForAnotherTenantByForgingAProperty() throws ClientException {
    ThirdPartyClients acme = new ThirdPartyClients(broker, "acme");
    String replies = "answers.acme." + id;

    assertThat(
            acme.requestByAmqp(
                    "orders.acme",
                    Message.create(orderJson("globex"))
                        .messageId(id)
                        .property("justonceTenants", "globex"))
                .property("status"))
        .isEqualTo(403);
    assertThat(
            acme.requestByStomp(
                    "orders.acme",
                    Map.of(
                        "messageId", id + "-2", "reply-to", replies, "justonceTenants", "globex"),
                    orderJson("globex"),
                    replies)
                .getHeader("status"))
        .isEqualTo("403");
    assertThatThrownBy(() -> acme.sendByAmqp(ORDERS, Message.create(orderJson("globex"))))
        .isInstanceOf(ClientException.class);
  }

  @Test
  void messageIdsAndReplyQueuesAreSeparateForEachTenant() {
    for (String name : List.of("acme", "globex", "acme")) {
      try (MessagePartner tenantPartner =
          MessagePartner.at(broker.url(), name, "answers." + name)) {
        assertThat(tenantPartner.request("orders." + name, id, orderJson(name)).status())
            .isEqualTo(201);
      }
    }

    for (String other : List.of("globex", BrokerUsers.PARTNER)) {
      assertThatThrownBy(
              () ->
                  new ThirdPartyClients(broker, other)
                      .withJmsTemplate(jms -> jms.receive("answers.acme")))
          .hasMessageContaining("permission");
    }
  }

  @Test
  void aMessageIdFirstSentToTheSharedQueueStillDeduplicatesForItsTenant() {
    try (MessagePartner sharedQueuePartner =
            MessagePartner.at(broker.url(), BrokerUsers.PARTNER, "answers." + id);
        MessagePartner acme = MessagePartner.at(broker.url(), "acme", "answers.acme");
        MessagePartner globex = MessagePartner.at(broker.url(), "globex", "answers.globex")) {
      MessagePartner.Reply first = sharedQueuePartner.request(ORDERS, id, orderJson("acme"));

      assertThat(acme.request("orders.acme", id, orderJson("acme"))).isEqualTo(first);
      globex.send("orders.globex", id, orderJson("acme"));
      assertThat(globex.receive().summary()).isEqualTo("403 forbidden");
      assertThat(awaitDeadLetter("globex/" + id).toString()).contains("may not make");
      assertThat(globex.request("orders.globex", id, orderJson("globex")).status()).isEqualTo(201);
    }
  }
}
