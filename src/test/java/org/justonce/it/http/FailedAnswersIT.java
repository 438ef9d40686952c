package org.justonce.it.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;

/** An answer of the application's own mapper is one like any other; one that breaks off is none. */
class FailedAnswersIT {

  private static final String SKU = TestArchive.sku(70);

  private final String id = UUID.randomUUID().toString();
  private final Site site;

  FailedAnswersIT(TestBed bed) {
    this.site = bed.onPostgres();
  }

  private Answer send(String operation) {
    String path = "/api/v1/test/failures/" + operation;
    return site.acme().post(path + (path.contains("?") ? "&sku=" : "?sku=") + SKU).key(id).send();
  }

  private long sold() {
    return site.rows().count("SELECT COUNT(*) FROM order_line WHERE sku = ?", SKU);
  }

  @ParameterizedTest
  @CsvSource({"declined, 1", "declined-by-ejb, 0"})
  void aRefusalInTheApplicationsOwnWordsIsReplayed(String operation, int effects) {
    long before = sold();
    Answer first = send(operation + "?status=409");
    Answer again = send(operation + "?status=409");
    assertThat(first.status()).isEqualTo(409);
    assertThat(first.text()).startsWith("declined ");
    assertThat(first.isReplay()).isFalse();
    assertThat(again.isReplay()).isTrue();
    assertThat(again.status()).isEqualTo(409);
    assertThat(again.text()).isEqualTo(first.text());
    assertThat(again.headers("Content-Type")).isEqualTo(first.headers("Content-Type"));
    assertThat(sold() - before).isEqualTo(effects);
  }

  @ParameterizedTest
  @ValueSource(strings = {"declined", "declined-by-ejb"})
  void aFailureInTheApplicationsOwnWordsLeavesNothingBehind(String operation) {
    long before = sold();
    Answer first = send(operation + "?status=500");
    Answer again = send(operation + "?status=500");
    assertThat(first.status()).isEqualTo(500);
    assertThat(first.text()).startsWith("declined ");
    assertThat(again.isReplay()).isFalse();
    assertThat(again.text()).startsWith("declined ").isNotEqualTo(first.text());
    assertThat(sold()).isEqualTo(before);
  }

  @ParameterizedTest
  @ValueSource(ints = {409, 412, 422})
  void aRefusalThatJaxRsKnowsKeepsItsStatusAndIsReplayed(int status) {
    Answer first = send("thrown?status=" + status);
    assertThat(first.summary()).isEqualTo(status + " refused");
    assertThat(first.json().getInt("status")).isEqualTo(status);
    assertThat(first.json().getString("keyAction")).isEqualTo("rotate");
    assertThat(first.text()).doesNotContain("secret");
    Answer again = send("thrown?status=" + status);
    assertThat(again.isReplay()).isTrue();
    assertThat(again.body()).isEqualTo(first.body());
  }

  @ParameterizedTest
  @ValueSource(ints = {429, 503, 504})
  void whatCannotRunNowSaysWhenToComeAgainAndLeavesTheKeyFree(int status) {
    for (int attempt = 0; attempt < 2; attempt++) {
      Answer answer = send("thrown?status=" + status);
      assertThat(answer.summary()).isEqualTo(status + " unavailable");
      assertThat(answer.headers("Retry-After")).containsExactly("7");
      assertThat(answer.json().getString("keyAction")).isEqualTo("reuse");
      assertThat(answer.isReplay()).isFalse();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {200, 409, 503})
  void anAnswerIsWholeOrRefusedWhateverItsStatusAndLeavesNothingBehind(int status) {
    long before = sold();
    assertThat(send("too-large?status=" + status).summary()).isEqualTo("500 response-too-large");
    assertNothingIsStored(before);
  }

  /** Nothing of the application answers then but its error page. */
  @ParameterizedTest
  @ValueSource(ints = {409, 500})
  void aFailureOfTheAnswerToAFailureLeavesNothingBehind(int status) {
    long before = sold();
    Answer answer = send("declined-unreadably?status=" + status);
    assertThat(answer.summary()).isEqualTo("500 internal-error");
    assertThat(answer.json().getBoolean("retryable")).isTrue();
    assertThat(site.server().log())
        .contains("Request failed: " + answer.json().getString("instance"));
    assertNothingIsStored(before);
  }

  private void assertNothingIsStored(long soldBefore) {
    assertThat(sold()).isEqualTo(soldBefore);
    assertThat(
            site.rows()
                .count("SELECT COUNT(*) FROM idempotency_record WHERE idempotency_key = ?", id))
        .isZero();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "breaks-off?by=io&status=200",
        "breaks-off?by=runtime&status=200",
        "breaks-off?by=refusal&status=200",
        "breaks-off?by=error&status=200",
        "breaks-off?by=runtime&status=409",
        "bad-view",
        "no-writer"
      })
  void anAnswerThatCannotBeWrittenIsAProblemAndLeavesNothingBehind(String operation) {
    long before = sold();
    for (int attempt = 0; attempt < 2; attempt++) {
      Answer answer = send(operation);
      assertThat(answer.summary()).isEqualTo("500 internal-error");
      assertThat(answer.isReplay()).isFalse();
      assertThat(answer.text()).doesNotContain("secret", "Exception", "org.");
    }
    assertNothingIsStored(before);
  }
}
