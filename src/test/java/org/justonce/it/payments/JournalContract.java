package org.justonce.it.payments;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.JsonObject;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;

/** Tests the journal's API on each database. Each test has a provider of its own. */
abstract class JournalContract {

  private static final String JOURNAL = Api.ADMIN + "/journal?";

  private final String provider = "bank-" + UUID.randomUUID().toString().substring(0, 8);
  private final Site app;
  private final Api operator;

  JournalContract(Site app) {
    this.app = app;
    this.operator = app.as(Api.OPERATOR);
  }

  private Settlement pay(Api shop, String reference) {
    Settlement payment =
        Settlement.of(shop.newOrder()).withProvider(provider).withReference(reference);
    shop.pay(payment).send().assertStatus(201);
    return payment;
  }

  private Answer read(String query) {
    return operator.get(JOURNAL + "provider=" + provider + query).send().assertStatus(200);
  }

  @Test
  void theCursorGivesEachEntryOnceAndStaysWhileNothingIsNew() {
    List.of("a", "b", "c").forEach(reference -> pay(app.acme(), reference));
    Answer first = read("&limit=2");
    Answer second = read("&limit=2&after=" + first.json().getString("cursor"));
    String cursor = second.json().getString("cursor");
    Answer idle = read("&after=" + cursor);
    pay(app.acme(), "d");

    assertThat(first.header("Link").orElseThrow()).contains(first.json().getString("cursor"));
    assertThat(second.header("Link")).isEmpty();
    assertThat(idle.items()).isEmpty();
    assertThat(idle.json().getString("cursor")).isEqualTo(cursor);
    List<JsonObject> entries = new ArrayList<>(first.items());
    entries.addAll(second.items());
    entries.addAll(read("&after=" + cursor).items());
    assertThat(entries)
        .map(entry -> entry.getString("providerRef"))
        .containsExactly("a", "b", "c", "d");
  }

  @Test
  void aFileSaysWhetherItsDaysAreFinalAndHasNoFormula() {
    Settlement payment = pay(app.acme(), "=1+1");
    LocalDate day = LocalDate.parse(read("").items().get(0).getString("day"));

    Answer open = file("&from=%s&to=%s".formatted(day, day.plusDays(1)));
    assertThat(open.header("Journal-Final")).contains("false");
    assertThat(open.header("Content-Disposition").orElseThrow()).contains("-provisional.csv");
    assertThat(open.text())
        .hasLineCount(2)
        .contains(
            ",PAYMENT,PAYMENT,1.00,0.00,EUR,%s,'=1+1,,%s,".formatted(provider, payment.orderId()));
    Answer closed = file("&to=" + day.minusDays(1));
    assertThat(closed.header("Journal-Final")).contains("true");
    assertThat(closed.text()).hasLineCount(1);
    assertThat(read("&to=" + day.minusDays(1)).json().getBoolean("final")).isTrue();
  }

  private Answer file(String query) {
    return operator
        .get(JOURNAL + "provider=" + provider + query)
        .header("Accept", "text/csv")
        .send()
        .assertStatus(200);
  }

  @Test
  void theTenantParameterSelectsOneTenantsEntries() {
    pay(app.acme(), "own");
    pay(app.globex(), "other");

    assertThat(read("&tenant=acme&currency=eur").items())
        .map(entry -> entry.getString("providerRef"))
        .containsExactly("own");
  }

  @Test
  void anOperatorsPaymentHasItsValueDate() {
    String valueDate = LocalDate.now(ZoneOffset.UTC).minusDays(3).toString();
    operator
        .post(
            Api.ADMIN_ORDERS + "/" + app.acme().newOrder() + "/payments",
            """
            {"provider":"%s","providerRef":"line-7","amountMinor":100,"currency":"EUR",
            "reason":"bank statement","valueDate":"%s"}"""
                .formatted(provider, valueDate))
        .send()
        .assertStatus(201);

    assertThat(read("").items())
        .singleElement()
        .satisfies(
            entry -> {
              assertThat(entry.getString("valueDate")).isEqualTo(valueDate);
              assertThat(entry.getString("channel")).isEqualTo("OPERATOR");
              assertThat(entry.getString("decidedBy")).isNotEmpty();
            });
  }

  @ParameterizedTest
  @CsvSource({
    "from=2027-02-30, 400 invalid-parameter",
    "from=2020-01-01&to=2022-01-01, 400 invalid-parameter",
    "kind=FEE, 400 invalid-parameter",
    "allocated=yes, 400 invalid-parameter",
    "after=1, 400 invalid-parameter",
    "after=1.01a22de3-c260-7cf1-8c2c-5849bda900df, 409 journal-cursor-lost"
  })
  void aWrongParameterIsRejected(String query, String response) {
    assertThat(operator.get(JOURNAL + query).send().summary()).isEqualTo(response);
  }
}
