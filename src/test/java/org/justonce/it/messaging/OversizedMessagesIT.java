package org.justonce.it.messaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.qpid.protonj2.client.Message;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.BrokerProcess;
import org.justonce.it.rig.BrokerUsers;
import org.justonce.it.rig.ConsolePages;
import org.justonce.it.rig.MessagePartner;
import org.justonce.it.rig.PaymentQueue;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestBed;

/** Sends a stand-alone broker messages whose copies would fill the heap of a node. */
@Isolated("The broker must send 300 MB within the timeouts of its client")
@Tag("proof")
@Tag("not-per-server")
class OversizedMessagesIT {

  private static final int CHARACTERS = 150_000_000;
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  /** The broker converts an AMQP message in memory. */
  private static final List<String> BROKER_JVM_OPTIONS = List.of("-Xmx4g", "-XX:+UseSerialGC");

  @Test
  void theyAreRejectedUnreadAndCanBeListedAndDiscarded(TestBed bed) throws Exception {
    try (BrokerProcess broker = BrokerProcess.startDistribution(BROKER_JVM_OPTIONS)) {
      BrokerConsole brokerAdmin = new BrokerConsole(broker.url());
      brokerAdmin.giveUpSoon(PaymentQueue.RESULTS);
      PostgresDatabase database = bed.postgres().create("oversized");
      ServerSetup setup =
          ServerSetup.postgres("oversized", bed.testArchive(), database)
              .withBroker("remote")
              .without("justonce.broker.acceptor")
              .with("justonce.broker.port", String.valueOf(broker.port()));
      Site node = new Site(bed.start(setup), database.rows());
      try (PaymentQueue queue = PaymentQueue.at(broker.url())) {
        queue.send("core", "x".repeat(CHARACTERS));
        assertDiesAndCanBeDiscarded("core", node, brokerAdmin);
        // One at a time: while the broker converts a message, it sends no chunks of another.
        new ThirdPartyClients(broker, BrokerUsers.GATEWAY)
            .sendByAmqp(
                PaymentQueue.RESULTS,
                Message.create("x".repeat(CHARACTERS)).property("messageId", "amqp"));
        assertDiesAndCanBeDiscarded("amqp", node, brokerAdmin);
        assertRequesterIsTold(broker);

        String order = node.acme().newOrder();
        queue.send("after", Settlement.of(order).asEvent());
        await().until(() -> node.rows().payments(order) == 1);
        assertThat(node.server().console()).doesNotContain("OutOfMemoryError");
      } finally {
        node.server().close();
      }
    }
  }

  private static void assertDiesAndCanBeDiscarded(String id, Site node, BrokerConsole brokerAdmin) {
    await("the dead letter").atMost(TIMEOUT).until(() -> brokerAdmin.messages("DLQ") == 1);
    assertListedButNotRedriven(id, node);
    assertThat(brokerAdmin.messages("DLQ")).isOne();
    discardAll(node);
    assertThat(brokerAdmin.messages("DLQ")).isZero();
  }

  private static void assertListedButNotRedriven(String id, Site node) {
    Api operator = node.as(Api.OPERATOR);
    List<JsonObject> letters = deadLetters(node);
    assertThat(letters).extracting(letter -> letter.getString("messageId")).containsExactly(id);
    for (JsonObject letter : letters) {
      assertThat(letter.getJsonObject("failure").getString("reason"))
          .isEqualTo("The message has more than 8388608 bytes, and was not read.");
      assertThat(operator.redrive(letter.getString("id")).send().summary())
          .isEqualTo("413 payload-too-large");
    }
    assertThat(operator.post(Api.DEAD_LETTERS + "/redrive").send().json().getInt("redriven"))
        .isZero();
  }

  private static void discardAll(Site node) {
    ConsolePages console = ConsolePages.of(node, Api.OPERATOR);
    for (JsonObject letter : deadLetters(node)) {
      String page = "dead-letter.xhtml?id=" + letter.getString("id");
      assertThat(console.read(page)).contains("was not read");
      console
          .submit(page, "redrive", "discard", Map.of("redrive:reason", "too large"))
          .assertStatus(302);
    }
  }

  private static void assertRequesterIsTold(BrokerProcess broker) {
    try (MessagePartner partner =
        MessagePartner.at(broker.url(), BrokerUsers.PARTNER, "answers.oversized")) {
      partner.send("justonce.orders", "order", "x".repeat(5_000_000));
      assertThat(partner.receive().toString()).contains("payload-too-large");
    }
  }

  private static List<JsonObject> deadLetters(Site node) {
    return node.as(Api.OPERATOR)
        .get(Api.DEAD_LETTERS)
        .send()
        .json()
        .getJsonArray("items")
        .getValuesAs(JsonObject.class);
  }
}
