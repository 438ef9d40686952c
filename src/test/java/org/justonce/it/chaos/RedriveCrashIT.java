package org.justonce.it.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.jms.JMSException;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.BrokerProcess;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.Gate;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.PaymentQueue;
import org.justonce.it.rig.RunOrder;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestBed;
import org.justonce.messaging.deadletter.PausedRedrive;

/** Dead letters at a stand-alone broker, when it or the server dies. */
@OwnServers
@Order(RunOrder.LONG_RUNNING)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("proof")
@Tag("not-per-server")
class RedriveCrashIT {

  private static final int LETTERS = 20;
  private static final int IN_HAND = 10;

  /** Three times what the broker hands to a client in advance. */
  private static final int LARGE_LETTERS = 40;

  /** Most see all, by chance. */
  private static final int LOOKS = 50;

  private static final String POISON = "poison";

  private final TestBed bed;
  private final BrokerProcess broker;
  private final Site site;
  private final Api operator;

  RedriveCrashIT(TestBed bed) {
    this.bed = bed;
    this.broker = bed.keep(BrokerProcess.start());
    ServerSetup setup =
        ServerSetup.derby("redrive", bed.testArchive())
            .withBroker("remote")
            .without("justonce.broker.acceptor")
            .with("justonce.broker.port", String.valueOf(broker.port()))
            .with("justonce.idempotency.lease", "PT3S");
    this.site = Site.onDerby(bed.start(setup));
    this.operator = site.as(Api.OPERATOR);
  }

  @AfterAll
  void end() {
    site.server().close();
    broker.close();
  }

  private List<JsonObject> letters(String id) {
    return operator.get(Api.DEAD_LETTERS + "?limit=200").send().assertStatus(200).items().stream()
        .filter(letter -> letter.getString("messageId").startsWith(id))
        .toList();
  }

  private static Set<String> ids(List<JsonObject> letters) {
    return letters.stream().map(letter -> letter.getString("id")).collect(Collectors.toSet());
  }

  @Test
  void noMessageIsLostOrDoubledThoughTheServerIsKilledInTheMiddle() throws JMSException {
    String id = UUID.randomUUID().toString();
    List<String> sent = IntStream.range(0, LETTERS).mapToObj(i -> id + "-" + (10 + i)).toList();
    try (PaymentQueue queue = PaymentQueue.at(broker.url())) {
      JsonObject unanswered;
      try (Gate gate = bed.gate()) {
        for (int i = 0; i < LETTERS; i++) {
          String messageId = sent.get(i);
          String file = i == IN_HAND ? gate.file().toString() : "/";
          queue.send(
              jms -> jms.createTextMessage(POISON),
              producer ->
                  producer
                      .setProperty("messageId", messageId)
                      .setProperty(PausedRedrive.GATE, file));
        }
        await("dead").until(() -> letters(id).size() == LETTERS);
        unanswered = letters(id).get(0);
        CompletableFuture<Answer> one =
            operator
                .redrive(unanswered.getString("id"))
                .key(id)
                .pausing("after-effect", gate.file())
                .sendAsync();
        await().until(() -> site.inside("after-effect", id) == 1);
        CompletableFuture<Answer> all = operator.post(Api.DEAD_LETTERS + "/redrive").sendAsync();
        await().until(() -> site.inside("redrive", sent.get(IN_HAND)) == 1);
        assertThat(queue.deadMessages()).doesNotContain(sent.get(IN_HAND));
        site.server().kill();
        assertThat(one.handle((answer, failure) -> failure).join()).isNotNull();
        assertThat(all.handle((answer, failure) -> failure).join()).isNotNull();
      }
      await("in hand no more").until(() -> queue.deadMessages().contains(sent.get(IN_HAND)));
      site.server().restart();

      await("its lease is over").until(() -> retry(unanswered, id).status() != 409);
      Answer retry = retry(unanswered, id);
      assertThat(retry.status()).as(retry.text()).isEqualTo(200);
      assertThat(retry.json().getString("outcome")).isEqualTo("NOT_DEAD");
      await("all are dead").until(() -> dead(queue, id).equals(sent));

      Set<String> before = ids(letters(id));
      assertThatRedrivingAllTakesEach(id);
      await("all have died again")
          .until(
              () -> {
                Set<String> now = ids(letters(id));
                return now.size() == LETTERS && now.stream().noneMatch(before::contains);
              });
      site.awaitAllTaken(queue, "behind-" + UUID.randomUUID());
      assertThat(dead(queue, id)).isEqualTo(sent);
    }
  }

  @Test
  void allAreListedAndSentAgainHoweverLargeTheyAreTogether() {
    String id = UUID.randomUUID().toString();
    try (PaymentQueue queue = PaymentQueue.at(broker.url())) {
      IntStream.range(0, LARGE_LETTERS).forEach(i -> queue.send(id + "-" + i, "x".repeat(40_000)));
      await("dead").until(() -> letters(id).size() == LARGE_LETTERS);
    }
    for (int i = 0; i < LOOKS; i++) {
      assertThat(letters(id)).hasSize(LARGE_LETTERS);
    }
    assertThatRedrivingAllTakesEach(id);
  }

  /** Repeats the request, which ends after ten seconds, while it says that more are left. */
  private void assertThatRedrivingAllTakesEach(String id) {
    Set<String> firstDeaths = ids(letters(id));
    Call redriveAll = operator.post(Api.DEAD_LETTERS + "/redrive?limit=200");
    await("all were tried")
        .atMost(Duration.ofMinutes(3))
        .until(
            () ->
                !redriveAll.send().json().getBoolean("more")
                    || Collections.disjoint(ids(letters(id)), firstDeaths));
    assertThat(ids(letters(id))).doesNotContainAnyElementsOf(firstDeaths);
  }

  private Answer retry(JsonObject letter, String key) {
    return operator.redrive(letter.getString("id")).key(key).send();
  }

  private static List<String> dead(PaymentQueue queue, String id) {
    return queue.deadMessages().stream().filter(each -> each.startsWith(id)).sorted().toList();
  }

  @Test
  void withoutItsBrokerAnOperatorIsToldToTryAgainAndThenCan() {
    String id = UUID.randomUUID().toString();
    try (PaymentQueue queue = PaymentQueue.at(broker.url())) {
      queue.send(id, POISON);
    }
    await("dead").until(() -> letters(id).size() == 1);
    String letter = letters(id).get(0).getString("id");

    broker.kill();
    for (Call call :
        List.of(
            operator.get(Api.DEAD_LETTERS),
            operator.get(Api.DEAD_LETTERS + "/" + letter),
            operator.redrive(letter).key(id),
            operator.post(Api.DEAD_LETTERS + "/redrive").key(id + "-all"))) {
      Answer answer = call.send();
      assertThat(answer.summary()).isEqualTo("503 broker-unavailable");
      assertThat(answer.json().getBoolean("retryable")).isTrue();
      assertThat(answer.header("Retry-After")).isPresent();
    }
    broker.restart();
    Answer redriven = operator.redrive(letter).key(id).send();
    assertThat(redriven.status()).as(redriven.text()).isEqualTo(200);
    assertThat(redriven.json().getString("outcome")).isEqualTo("REDRIVEN");
    await("dead again").until(() -> letters(id).size() == 1 && !ids(letters(id)).contains(letter));
  }
}
