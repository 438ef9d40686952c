package org.justonce.it.messaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.qpid.protonj2.client.Message;
import org.apache.qpid.protonj2.client.exceptions.ClientException;
import org.junit.jupiter.api.Test;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.BrokerProcess;
import org.justonce.it.rig.ConsolePages;
import org.justonce.it.rig.MessagePartner;
import org.justonce.it.rig.Metrics;
import org.justonce.it.rig.TestBed;

/** Tests that Justonce recovers from broker faults, or reports them to operators. */
abstract class BrokerFaultsContract extends RealClientsContract {

  BrokerFaultsContract(TestBed bed, String name, BrokerProcess broker) {
    super(bed, name, broker);
  }

  private String awaitPageText(String page, String text) {
    ConsolePages operator = ConsolePages.of(app, Api.OPERATOR);
    return await(text)
        .pollInterval(Duration.ofSeconds(1))
        .until(() -> operator.read(page), content -> content.contains(text));
  }

  private void awaitDegraded(boolean isDegraded) {
    await().until(app.server()::readiness, health -> health.contains("\"degraded\":" + isDegraded));
  }

  private void assertOrdersAreConsumed() throws ClientException {
    assertThat(
            partner
                .requestByAmqp(ORDERS, Message.create(orderJson("acme")).messageId(id))
                .property("status"))
        .isEqualTo(201);
    awaitDegraded(false);
  }

  @Test
  void theAdminQueuesPageCountsTheWaitingMessages() throws ClientException {
    brokerAdmin.call("queue." + ORDERS, "pause");
    try {
      for (String copy : List.of("a", "b", "c")) {
        partner.sendByAmqp(ORDERS, Message.create(orderJson("acme")).messageId(id + copy));
      }
      assertThat(ConsolePages.of(app, Api.OPERATOR).read("queues.xhtml"))
          .containsPattern(ORDERS + " (Consuming|Failing) 3 ");
    } finally {
      brokerAdmin.call("queue." + ORDERS, "resume");
    }
    awaitPageText("queues.xhtml", ORDERS + " Consuming 0 ");
  }

  @Test
  void aDeletedQueueIsReportedAndConsumedAgainWhenItIsBack() throws ClientException {
    brokerAdmin.delete(ORDERS);
    try {
      awaitPageText("index.xhtml", "Queue justonce.orders is not consumed");
      awaitDegraded(true);
      assertThat(app.as(null).get("/metrics").send().text())
          .containsPattern("justonce_queue_consumers\\{.*\"justonce.orders\".*} 0");
    } finally {
      brokerAdmin.create(ORDERS);
    }
    assertOrdersAreConsumed();
  }

  @Test
  void aPolicyThatDropsEventsIsReported() {
    brokerAdmin.change(
        "justonce.order-events", settings -> settings.add("addressFullMessagePolicy", "DROP"));
    try {
      awaitPageText("queues.xhtml", "drops messages to justonce.order-events");
      awaitDegraded(true);
    } finally {
      // Restore the address settings of broker.xml.
      brokerAdmin.giveUpAsConfigured("justonce.order-events");
    }
    awaitDegraded(false);
    assertThat(brokerAdmin.abandonedTemporaryQueues()).as("leaked reply queues").isLessThan(2);
  }

  @Test
  void anUndeliverableReplyIsReportedThenAbandonedAndCanBeRequestedAgain() throws ClientException {
    // A request that is redelivered after its sender has left has such a reply, too.
    app.rows().run("UPDATE reply SET due_at = NULL WHERE due_at IS NOT NULL");
    partner.sendByAmqp(
        ORDERS, Message.create(orderJson("acme")).messageId(id).replyTo("missing." + id));

    awaitPageText("queues.xhtml", "missing." + id);
    assertThat(Metrics.of(app).value("justonce_replies_undeliverable")).isEqualTo(1);
    app.rows()
        .run("UPDATE reply SET asked_at = asked_at - INTERVAL '1 day' WHERE message_id = ?", id);
    await().until(() -> app.server().log().contains("Gave up the reply to message " + id));
    assertThat(app.rows().count("SELECT COUNT(*) FROM reply WHERE due_at IS NOT NULL")).isZero();
    assertOrdersAreConsumed();
  }

  @Test
  void anUnconvertibleMessageIsReportedAndBlocksNeitherOrdersNorDeadLetters()
      throws ClientException {
    for (int i = 0; i < 3; i++) {
      partner.sendByAmqp(ORDERS, Message.create(Map.of("order", Map.of("tenant", "acme"))));
    }
    assertOrdersAreConsumed();
    partner.sendByAmqp(ORDERS, Message.create("no JSON").messageId(id + "-behind"));

    String messageIds =
        awaitPageText("queues.xhtml", "3 unreadable dead letters")
            .replaceFirst(".*messageID ([0-9, ]+) in DLQ.*", "$1");

    assertThat(awaitDeadLetter(id + "-behind").toString()).contains("no JSON");
    for (String messageId : messageIds.split(", ", -1)) {
      assertThat(brokerAdmin.call("queue.DLQ", "removeMessage", Long.parseLong(messageId)))
          .isEqualTo("true");
    }
  }

  @Test
  void anOrderForADeletedQueueIsListedOnlyAmongThatQueuesDeadLetters() {
    try (MessagePartner acme = MessagePartner.at(broker.url(), "acme", "answers.acme." + id)) {
      brokerAdmin.delete(ORDERS);
      try {
        acme.send("orders.acme", id, orderJson("acme"));
      } finally {
        brokerAdmin.create(ORDERS);
      }

      String deadLetterId = awaitDeadLetter("acme/" + id).getString("id");
      assertThat(app.as(Api.OPERATOR).get(Api.DEAD_LETTERS).send().text()).doesNotContain(id);
      app.as(Api.OPERATOR)
          .post(Api.DEAD_LETTERS + "/" + deadLetterId + "/redrive?queue=" + ORDERS)
          .send()
          .assertStatus(200);
      assertThat(acme.receive().status()).isEqualTo(201);
    }
  }
}
