package org.justonce.it.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.jms.JMSRuntimeException;
import jakarta.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.EventSubscription;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.PaymentQueue;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.SmallDisk;
import org.justonce.it.rig.TestBed;

/**
 * Tests that a server recovers without a restart after the disk of its embedded broker and its log
 * was full. The database is on another disk.
 */
@OwnServers
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("proof")
@Tag("not-per-server")
@Tag("disk")
class FullDiskIT {

  /**
   * The broker blocks senders when 2 % (5 MiB) are free. The log and the broker's smaller files
   * must not fill the disk to that limit before the journal needs its next file.
   */
  private static final long DISK_BYTES = 250 * SmallDisk.MEGABYTE;

  /** With this much free space, the broker accepts messages but cannot add a journal file. */
  private static final long TOO_LITTLE_FOR_A_JOURNAL = 9 * SmallDisk.MEGABYTE;

  /** With this much free space, the broker blocks its senders. */
  private static final long TOO_LITTLE_FOR_SENDERS = 4 * SmallDisk.MEGABYTE;

  private static final int ORDERS = 20;

  /** Larger than a sender's flow control window, so the sender must ask the broker for space. */
  private static final String LARGE_BODY = "x".repeat(40_000);

  private final SmallDisk disk;
  private final Site app;
  private final String brokerUrl;

  FullDiskIT(TestBed bed) {
    this.disk = bed.keep(SmallDisk.mount(DISK_BYTES));
    PostgresDatabase database = bed.postgres().create("full_disk");
    ServerSetup setup =
        ServerSetup.postgres("full-disk", bed.testArchive(), database).givingUpSoon().on(disk);
    this.app = new Site(bed.start(setup), database.rows());
    this.brokerUrl = setup.brokerUrl();
  }

  @AfterEach
  void freeDisk() {
    disk.free();
  }

  @AfterAll
  void tearDown() {
    app.server().close();
    disk.close();
  }

  @Test
  void ordersContinueOnAFullDiskAndMessagingResumesWhenSpaceIsFreed() {
    EventSubscription events = EventSubscription.openEmbedded(brokerUrl, "full-disk");
    List<String> orders = new ArrayList<>(placeOrders());
    InsistentSender sender = new InsistentSender(brokerUrl);
    sender.send(payments(orders)).join();

    disk.fill(TOO_LITTLE_FOR_A_JOURNAL);
    writeUntilTheBrokerStops();
    disk.fill(0);
    List<String> laterOrders = placeOrders();
    orders.addAll(laterOrders);
    CompletableFuture<Void> sent = sender.send(payments(laterOrders));
    await("readiness reports a degraded node")
        .until(() -> app.server().readiness().contains("\"degraded\":true"));
    await("the full disk is logged")
        .until(() -> app.server().console().contains("No room for the embedded broker"));
    assertThat(app.server().status("/health/ready")).isEqualTo(200);
    assertThat(sent).isNotDone();

    disk.free();
    sent.join();
    await("all orders are paid")
        .until(() -> orders.stream().allMatch(id -> app.acme().statusOf(id).equals("PAID")));
    await("all events are sent")
        .until(() -> app.rows().count("SELECT COUNT(*) FROM outbox WHERE sent_at IS NULL") == 0);
    Map<String, List<String>> eventsByOrder = events.takeByOrder();
    assertThat(eventsByOrder).containsOnlyKeys(orders);
    assertThat(eventsByOrder.values()).allMatch(List.of("1 order.placed", "2 order.paid")::equals);
    assertThat(orders).allMatch(id -> app.rows().payments(id) == 1);
    assertThat(app.server().console()).containsOnlyOnce("Embedded broker failed; retrying");
  }

  private List<String> placeOrders() {
    return IntStream.range(0, ORDERS).mapToObj(i -> app.acme().newOrder()).toList();
  }

  private static List<InsistentSender.Letter> payments(List<String> orders) {
    return orders.stream()
        .map(id -> new InsistentSender.Letter("paid-" + id, Settlement.of(id).asEvent()))
        .toList();
  }

  /** Sends to a queue without consumers, since the space of consumed messages would be reused. */
  private void writeUntilTheBrokerStops() {
    await("the broker has stopped")
        .until(
            () -> {
              try (PaymentQueue deadLetters = PaymentQueue.at(brokerUrl, PaymentQueue.DEAD)) {
                for (int i = 0; i < 100; i++) {
                  deadLetters.send(
                      jms -> jms.createTextMessage(LARGE_BODY),
                      producer -> producer.setProperty("_AMQ_ORIG_QUEUE", "of-others"));
                }
                return false;
              } catch (JMSRuntimeException e) {
                return true;
              }
            });
  }

  @Test
  void aDeadLetterStaysWhileTheBrokerHasNoRoomAndTheOperatorIsToldSo() {
    String id = UUID.randomUUID().toString();
    try (PaymentQueue queue = PaymentQueue.at(brokerUrl)) {
      queue.send(id, LARGE_BODY);
    }
    disk.fill(TOO_LITTLE_FOR_SENDERS);
    Answer rejection =
        await("the redrive is rejected")
            .until(
                () -> {
                  await("a dead letter").until(() -> deadLetter(id).isPresent());
                  // A crashed broker may free its deleted journal file at any time, so fill again.
                  disk.fill(TOO_LITTLE_FOR_SENDERS);
                  return redrive(id);
                },
                response -> response.status() != 200);
    assertThat(rejection.summary()).isEqualTo("503 broker-unavailable");
    assertThat(rejection.json().getString("detail")).contains("still a dead letter", "Make room");
    assertThat(rejection.header("Retry-After")).isPresent();
    JsonObject letter = deadLetter(id).orElseThrow();
    Answer redriveAllResponse = app.as(Api.OPERATOR).post(Api.DEAD_LETTERS + "/redrive").send();
    assertThat(redriveAllResponse.summary()).isEqualTo("503 broker-unavailable");
    assertThat(deadLetter(id)).contains(letter);

    disk.free();
    await("the redrive succeeds").until(() -> redrive(id).status() == 200);
    await("redelivery fails")
        .until(() -> deadLetter(id).filter(now -> !now.equals(letter)).isPresent());
    assertThat(deadLetters(id)).hasSize(1);
  }

  private Answer redrive(String messageId) {
    return app.as(Api.OPERATOR).redrive(deadLetter(messageId).orElseThrow().getString("id")).send();
  }

  private Optional<JsonObject> deadLetter(String messageId) {
    return deadLetters(messageId).stream().findFirst();
  }

  private List<JsonObject> deadLetters(String messageId) {
    return app.as(Api.OPERATOR)
        .get(Api.DEAD_LETTERS + "?messageId=" + messageId)
        .send()
        .assertStatus(200)
        .items();
  }
}
