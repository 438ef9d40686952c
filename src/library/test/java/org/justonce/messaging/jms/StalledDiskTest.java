package org.justonce.messaging.jms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.justonce.messaging.StallableBroker.DUPLICATE_ID;
import static org.justonce.messaging.StallableBroker.TOPIC;

import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSProducer;
import jakarta.jms.JMSRuntimeException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.activemq.artemis.api.core.SimpleString;
import org.apache.activemq.artemis.core.settings.impl.AddressFullMessagePolicy;
import org.apache.activemq.artemis.core.settings.impl.AddressSettings;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.justonce.fixture.Proxies;
import org.justonce.messaging.StallableBroker;

/** Tests that a message counts as sent only once the broker cannot lose it in a crash. */
@Timeout(120)
@Tag("landing")
class StalledDiskTest {
  private StallableBroker broker;

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    broker = new StallableBroker(folder.resolve("broker"));
    broker.subscribe(null);
  }

  @AfterEach
  void stop() throws Exception {
    broker.stop();
  }

  @Test
  void sendsToAStalledBrokerStayUnconfirmedAndArriveOnceAfterItsRestart() throws Exception {
    broker.stallJournal();
    assertNotConfirmed("a", "b");
    assertNotConfirmed("a");

    broker = broker.crashAndRestart();

    assertThat(send(broker.longTimeoutFactory(), "a", "b").sent()).containsExactly("a", "b");
    assertThat(broker.receiveAll()).containsExactly("a", "b");
  }

  /** Older releases send non-transacted, so Artemis caches the duplicate id before it writes. */
  @Test
  void aDuplicateOfANonTransactedSendIsConfirmedOnlyOnceOnDisk() throws Exception {
    broker.stallJournal();
    try (JMSContext jms = broker.longTimeoutFactory().createContext()) {
      CompletableFuture<JMSProducer> nonTransactedSend =
          CompletableFuture.supplyAsync(
              () ->
                  jms.createProducer()
                      .setProperty(DUPLICATE_ID, "a")
                      .send(jms.createTopic(TOPIC), "a"));
      await()
          .until(
              () ->
                  broker
                      .server
                      .getPostOffice()
                      .getDuplicateIDCache(SimpleString.of(TOPIC))
                      .contains(SimpleString.of("a").getData()));
      try {
        assertNotConfirmed("a");
      } finally {
        broker.resumeJournal();
        nonTransactedSend.join();
      }
    }

    assertThat(send(broker.longTimeoutFactory(), "a", "b").sent()).containsExactly("a", "b");
    broker = broker.crashAndRestart();
    assertThat(broker.receiveAll()).containsExactly("a", "b");
  }

  @Test
  void aStalledBrokerIsDetectedEvenIfNoSubscriptionMatchesTheProbe() throws Exception {
    broker.server.destroyQueue(SimpleString.of("shop"));
    broker.subscribe("type = 'order.paid'");
    broker.stallJournal();

    assertThatThrownBy(
            () -> sender(broker.shortTimeoutFactory(), true).probe(Optional.of(TOPIC), true))
        .isInstanceOf(JMSRuntimeException.class);
  }

  @Test
  void aMessageIsNotConfirmedWhilePagingToDiskStalls() throws Exception {
    CompletableFuture<Void> resumePaging = new CompletableFuture<>();
    broker.startPaging().execute(resumePaging::join);
    try {
      assertNotConfirmed("a");
    } finally {
      resumePaging.complete(null);
    }
  }

  @Test
  void aResendToAPagingTopicStoresNoDuplicate() throws Exception {
    broker.startPaging();
    send(broker.longTimeoutFactory(), "a");
    send(broker.longTimeoutFactory(), "a", "b");

    broker = broker.crashAndRestart();

    assertThat(broker.receiveAll()).containsExactly("a", "b");
  }

  @Test
  void messagesThatAFullAddressRejectsDoNotCountAsSent() {
    broker
        .server
        .getAddressSettingsRepository()
        .addMatch(
            TOPIC,
            new AddressSettings()
                .setMaxSizeMessages(2)
                .setAddressFullMessagePolicy(AddressFullMessagePolicy.FAIL));

    List<String> sent = new ArrayList<>();
    for (String batch : List.of("a", "b", "c")) {
      sent.addAll(send(broker.longTimeoutFactory(), batch + 1, batch + 2).sent());
    }

    broker.server.getAddressSettingsRepository().addMatch(TOPIC, new AddressSettings());
    assertThat(sent).hasSizeBetween(2, 5);
    assertThat(broker.receiveAll()).isEqualTo(sent);
  }

  /** An application server's connection pool ignores the transacted flag by default. */
  @Test
  void aNonTransactedFactoryFailsIfTransactionsAreRequiredAndOtherwiseSendsDuplicates()
      throws Exception {
    try (Connection realConnection = broker.longTimeoutFactory().createConnection()) {
      Connection nonTransacted =
          Proxies.of(
              Connection.class,
              (self, method, arguments) ->
                  method.getName().equals("createSession") ? realConnection.createSession() : null);
      ConnectionFactory pool =
          Proxies.of(ConnectionFactory.class, (self, method, arguments) -> nonTransacted);

      assertThat(send(pool, "a").cause())
          .hasMessageContaining("justonce.outbox.transacted-factory");
      assertThat(send(sender(pool, false), "b", "b").sent()).hasSize(2);
    }
    assertThat(broker.receiveAll()).containsExactly("b", "b");
  }

  private void assertNotConfirmed(String... ids) {
    TransactedSender.Result<String> result = send(broker.shortTimeoutFactory(), ids);
    assertThat(result.sent()).isEmpty();
    assertThat(result.left()).containsExactly(ids);
    assertThat(result.failure()).isPresent();
  }

  private static TransactedSender sender(ConnectionFactory factory, boolean needsTransactions) {
    return new TransactedSender(factory, DUPLICATE_ID, needsTransactions);
  }

  private static TransactedSender.Result<String> send(ConnectionFactory factory, String... ids) {
    return send(sender(factory, true), ids);
  }

  private static TransactedSender.Result<String> send(TransactedSender sender, String... ids) {
    return sender.send(
        Stream.of(ids).map(List::of).toList(),
        id -> new OutgoingMessage(new Address(true, TOPIC), id, Map.of(), id),
        System.nanoTime() + Duration.ofMinutes(1).toNanos());
  }
}
