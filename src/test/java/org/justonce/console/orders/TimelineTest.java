package org.justonce.console.orders;

import static org.assertj.core.api.Assertions.assertThat;
import static org.justonce.platform.SharedJson.JSON;

import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.justonce.order.AttemptOutcome;

class TimelineTest {

  private static JsonObjectBuilder money(String type) {
    return JSON.createObjectBuilder()
        .add("type", type)
        .add("at", "t")
        .add("amountMinor", 2580)
        .add("currency", "EUR");
  }

  @Test
  void aPaymentSaysWhereItCameFromAndWhatBecameOfIt() {
    JsonObject entry =
        money("payment-attempt")
            .add("provider", "demo")
            .add("providerRef", "100%s")
            .add("door", "CALLBACK")
            .add("outcome", "UNAPPLIED")
            .add("reason", "amount-mismatch")
            .build();

    assertThat(Timeline.entry(entry).sentence())
        .isEqualTo(
            "A payment of €25.80 (demo, 100%s) came from the provider and was not applied: another amount or currency is due.");
  }

  @Test
  void eachOutcomeHasASentenceOfItsOwn() {
    assertThat(
            Stream.of(AttemptOutcome.values())
                .map(
                    outcome ->
                        Timeline.entry(money("paid").add("outcome", outcome.name()).build())
                            .sentence()))
        .doesNotHaveDuplicates()
        .allMatch(sentence -> sentence.startsWith("A payment of €25.80 "));
  }

  @Test
  void anOperatorIsNamedWithTheReason() {
    assertThat(
            Timeline.entry(
                money("refund-requested")
                    .add("actor", "night-shift")
                    .add("note", "too small")
                    .build()))
        .isEqualTo(
            new Timeline.Entry(
                "t", "A refund of €25.80 was asked for, by night-shift.", "too small"));
  }

  @Test
  void whatALaterReleaseNotesIsCalledByItsType() {
    assertThat(Timeline.entry(money("fee-kept").build()).sentence()).isEqualTo("Fee kept.");
  }
}
