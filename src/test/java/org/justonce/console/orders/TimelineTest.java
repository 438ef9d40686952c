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

    assertThat(Timeline.entry(entry))
        .isEqualTo(
            new Timeline.Entry(
                "t",
                "Payment of €25.80 not applied",
                "another amount or currency is due · via webhook · demo · 100%s",
                null,
                null));
  }

  @Test
  void eachOutcomeReadsDifferently() {
    assertThat(
            Stream.of(AttemptOutcome.values())
                .map(
                    outcome -> Timeline.entry(money("paid").add("outcome", outcome.name()).build()))
                .map(entry -> entry.title() + " " + entry.details()))
        .doesNotHaveDuplicates()
        .allMatch(text -> text.contains("€25.80"));
  }

  @Test
  void onlyADuplicateIsMarkedByItsLayer() {
    JsonObject duplicate =
        money("payment-attempt").add("outcome", "ALREADY_PAID").add("stoppedBy", "domain").build();
    assertThat(Timeline.entry(duplicate))
        .isEqualTo(
            new Timeline.Entry(
                "t",
                "Duplicate payment ignored",
                "same payment reference · €25.80",
                "domain",
                null));
    assertThat(
            Timeline.entry(JSON.createObjectBuilder(duplicate).add("outcome", "REFUSED").build())
                .layer())
        .isNull();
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
                "t", "Refund of €25.80 requested", "by night-shift", null, "too small"));
  }

  @Test
  void whatALaterReleaseNotesIsCalledByItsType() {
    assertThat(Timeline.entry(money("fee-kept").build()).title()).isEqualTo("Fee kept");
  }
}
