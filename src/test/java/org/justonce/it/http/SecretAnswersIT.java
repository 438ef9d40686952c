package org.justonce.it.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.Gate;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.Traces;

/** An answer's secret is in the first answer and nowhere else, whichever way the others take. */
@Tag("landing")
class SecretAnswersIT {

  private static final String SECRETS = "/api/v1/test/secrets/";
  private static final String REDACTED =
      "{\"name\":\"Gr\u00fc\u00dfe\",\"secret\":null,\"shown\":true}";

  private final String id = UUID.randomUUID().toString();
  private final TestBed bed;
  private final Site site;
  private final Site second;

  SecretAnswersIT(TestBed bed) {
    this.bed = bed;
    this.site = bed.onPostgres().warmUp();
    this.second = bed.secondNode().warmUp();
  }

  private Call call(Site node, String operation) {
    return node.acme().post(SECRETS + operation).key(id);
  }

  private static String secretOf(Answer first) {
    assertThat(first.isReplay()).isFalse();
    assertThat(first.json().getBoolean("shown")).isFalse();
    assertThat(first.json().getString("name")).isEqualTo("Gr\u00fc\u00dfe");
    String secret = first.json().getString("secret");
    assertThat(secret).startsWith("secret-");
    return secret;
  }

  private void assertIsNowhere(String secret) {
    assertThat(new Traces(site.rows()).columnsWith(secret)).isEmpty();
    assertThat(site.server().log()).doesNotContain(secret);
    assertThat(second.server().log()).doesNotContain(secret);
  }

  private static void assertRedacted(Answer first, Answer replay) {
    assertThat(replay.isReplay()).isTrue();
    assertThat(replay.status()).isEqualTo(first.status());
    assertThat(replay.headers("Content-Type")).isEqualTo(first.headers("Content-Type"));
    assertThat(replay.text()).isEqualTo(REDACTED);
  }

  @ParameterizedTest
  @CsvSource({"in-transaction, 201", "leased, 201", "rolled-back, 409"})
  void whoWaitsAndWhoComesLaterOnEitherNodeGetsTheAnswerWithoutIt(String operation, int status) {
    // a rollback frees the key for a moment, in which a twin on another node may rightly win it
    int elsewhere = operation.equals("rolled-back") ? 0 : 1;
    List<Site> waitingAt = List.of(site, site, second).subList(0, 2 + elsewhere);
    CompletableFuture<Answer> first;
    List<CompletableFuture<Answer>> waiting = new ArrayList<>();
    try (Gate gate = bed.gate()) {
      first = call(site, operation).pausing("after-effect", gate.file()).sendAsync();
      await().until(() -> site.inside("after-effect", id) == 1);
      assertThat(call(site, operation).send().summary())
          .isEqualTo("409 idempotency-request-in-progress");
      for (Site node : waitingAt) {
        waiting.add(call(node, operation).header("Prefer", "wait=25").sendAsync());
      }
      await().until(() -> site.waitingCallers() == 2 && second.waitingCallers() == elsewhere);
    }
    assertThat(first.join().status()).isEqualTo(status);
    String secret = secretOf(first.join());
    waiting.forEach(answer -> assertRedacted(first.join(), answer.join()));
    for (Site node : List.of(site, second, site, second)) {
      assertRedacted(first.join(), call(node, operation).send());
    }
    assertThat(
            site.rows()
                .run(
                    "SELECT convert_from(body, 'UTF8') FROM idempotency_record"
                        + " WHERE idempotency_key = ?",
                    id))
        .containsExactly(REDACTED);
    assertIsNowhere(secret);
  }

  /** Whichever of the two wins the key after the rollback, the other is shown no secret. */
  @Test
  void ofARolledBackRefusalAndItsTwinOnAnotherNodeExactlyOneShowsASecret() {
    List<CompletableFuture<Answer>> calls = new ArrayList<>();
    try (Gate gate = bed.gate()) {
      calls.add(call(site, "rolled-back").pausing("after-effect", gate.file()).sendAsync());
      await().until(() -> site.inside("after-effect", id) == 1);
      calls.add(call(second, "rolled-back").header("Prefer", "wait=25").sendAsync());
      await().until(() -> second.waitingCallers() == 1);
    }
    List<Answer> answers = new ArrayList<>(calls.stream().map(CompletableFuture::join).toList());
    List<Answer> showing = answers.stream().filter(one -> one.text().contains("secret-")).toList();
    assertThat(showing).hasSize(1);
    Answer winner = showing.get(0);
    answers.remove(winner);
    assertThat(answers.get(0))
        .satisfiesAnyOf(
            other -> assertRedacted(winner, other),
            other -> assertThat(other.summary()).isEqualTo("409 idempotency-request-in-progress"));
    assertRedacted(winner, call(site, "rolled-back").send());
    assertRedacted(winner, call(second, "rolled-back").send());
    assertIsNowhere(secretOf(winner));
  }

  @Test
  void theSearchFindsWhatIsStored() {
    Answer order = site.acme().order(TestArchive.sku(0), 1).key(id).send();
    assertThat(new Traces(site.rows()).columnsWith(order.orderId()))
        .contains(
            "customer_order.id",
            "order_line.order_id",
            "outbox.payload",
            "idempotency_record.headers",
            "idempotency_record.body");
  }

  @Test
  void anAnswerThatIsNotRecordedShowsAnotherSecretEachTimeAndLeavesNoTrace() {
    Set<String> secrets = new HashSet<>();
    for (Call call :
        Stream.of("failed", "failed").map(operation -> call(site, operation)).toList()) {
      secrets.add(secretOf(call.send()));
    }
    for (int i = 0; i < 2; i++) {
      secrets.add(secretOf(site.acme().post(SECRETS + "in-transaction").send()));
    }
    assertThat(secrets).hasSize(4).allSatisfy(this::assertIsNowhere);
  }
}
