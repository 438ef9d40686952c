package org.justonce.it.payments;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;

/** The money of each day is the money of the orders, on every database. */
abstract class MoneyByDayContract {

  private static final String MONEY = Api.ADMIN + "/money";

  /** No other test has it, so all money in it is known here. */
  private static final String CURRENCY = "NOK";

  private static final String OTHER = "other-pay";

  private final String id = UUID.randomUUID().toString();
  private final List<String> orders = new ArrayList<>();
  private final Site site;
  private final Api shop;
  private final Api operator;
  private int deliveries;

  MoneyByDayContract(Site site) {
    this.site = site;
    this.shop = site.acme();
    this.operator = site.as(Api.OPERATOR);
  }

  /** Costs 100, and can be paid in parts. */
  private String order() {
    String order =
        shop.post(
                Api.ORDERS,
                """
                {"currency":"%s","partialPayments":true,"lines":[{"sku":"%s","quantity":1}]}"""
                    .formatted(CURRENCY, id))
            .send()
            .orderId();
    orders.add(order);
    return order;
  }

  private Settlement money(String order, String reference, long amount) {
    return new Settlement(Settlement.PROVIDER, reference + "-" + id, order, amount, CURRENCY);
  }

  private void tell(Settlement what) {
    tell("payment.settled", "", what);
  }

  private void tell(String type, String member, Settlement what) {
    deliveries++;
    String event =
        what.asCallback()
            .replace("payment.settled", type)
            .replace("\"orderId\"", member + "\"orderId\"");
    Answer answer =
        site.webhooks().as(what.provider()).deliver(id + "-" + deliveries, event).send();
    assertThat(answer.status()).as(answer.text()).isEqualTo(200);
  }

  private void refund(String type, String reference, Settlement what) {
    tell(type, "\"refundRef\":\"%s-%s\",".formatted(reference, id), what);
  }

  private void dispute(String type, String reference, Settlement what) {
    tell(type, "\"disputeRef\":\"%s-%s\",".formatted(reference, id), what);
  }

  private void resolve(Settlement payment, String decision) {
    String found =
        site.rows()
            .run(
                "SELECT id FROM payment WHERE provider_ref = ? AND provider = ?",
                payment.providerRef(),
                payment.provider())
            .get(0);
    Answer answer = operator.resolve(found, decision).send();
    assertThat(answer.status()).as(answer.text()).isEqualTo(200);
  }

  private void makeProduct() {
    String product = "/api/v1/products/" + id;
    operator
        .call(
            "PUT",
            product,
            """
            {"name":"Tea","currency":"%s","priceMinor":100}"""
                .formatted(CURRENCY)
                .getBytes(StandardCharsets.UTF_8))
        .header("Content-Type", "application/json")
        .send();
    operator
        .post(product + "/stock-movements", "{\"quantity\":50,\"reference\":\"delivery\"}")
        .send();
  }

  private void trade() {
    makeProduct();
    String whole = order();
    tell(money(whole, "whole", 100));
    refund("payment.refunded", "re-1", money(whole, "whole", 30));
    refund("payment.refund-failed", "re-2", money(whole, "whole", 11));

    String inParts = order();
    tell(money(inParts, "same", 40));
    Settlement sameName = money(inParts, "same", 25).withProvider(OTHER);
    tell(sameName);
    resolve(sameName, Api.applyTo(inParts));
    refund("payment.refunded", "re-3", sameName.withAmount(5));

    String givenUp = order();
    Settlement movedOn = money(givenUp, "moved", 50);
    Settlement sentBack = money(givenUp, "sent-back", 20);
    tell(movedOn);
    tell(sentBack);
    shop.cancel(givenUp).send();
    resolve(movedOn, Api.applyTo(order()));
    resolve(sentBack, Api.refund());

    String disputed = order();
    tell(money(disputed, "disputed", 100));
    dispute("payment.disputed", "dp-1", money(disputed, "disputed", 60));
    dispute("payment.dispute-won", "dp-2", money(disputed, "disputed", 7));
    tell(money("nothing", "stray", 70));
  }

  @Test
  void theSumsOfTheDaysAreThoseOfTheOrders() {
    trade();
    Map<String, Long> list = sums(items(MONEY));
    assertThat(list)
        .isEqualTo(
            Map.of(
                "arrivedMinor", 405L,
                "appliedMinor", 315L,
                "waitingMinor", 70L,
                "returnedMinor", 20L,
                "givenBackMinor", 55L,
                "disputedMinor", 60L));
    assertThat(ofOrders("paidMinor")).isEqualTo(list.get("appliedMinor"));
    assertThat(ofOrders("refundedMinor")).isEqualTo(list.get("givenBackMinor") - 20);
    assertThat(ofOrders("disputedMinor")).isEqualTo(list.get("disputedMinor"));
    assertThat(items(MONEY + "/check"))
        .extracting(
            one ->
                "%s %s of it %s without, orders %s, difference %s"
                    .formatted(
                        one.getString("figure"),
                        one.get("listedMinor"),
                        one.get("withoutOrderMinor"),
                        one.get("ordersMinor"),
                        one.get("differenceMinor")))
        .containsExactly(
            "applied 315 of it 0 without, orders 315, difference 0",
            "givenBack 55 of it 20 without, orders 35, difference 0",
            "disputed 60 of it 0 without, orders 60, difference 0");
    assertThat(movements()).isEqualTo(list);
    assertThat(file()).isEqualTo(list);
  }

  private List<JsonObject> items(String path) {
    Answer answer = operator.get(path).send();
    assertThat(answer.status()).as(answer.text()).isEqualTo(200);
    return answer.json().getJsonArray("items").getValuesAs(JsonObject.class).stream()
        .filter(one -> !one.isNull("currency") && one.getString("currency").equals(CURRENCY))
        .toList();
  }

  private static Map<String, Long> sums(List<JsonObject> items) {
    Map<String, Long> sums = new TreeMap<>();
    for (JsonObject one : items) {
      one.keySet().stream()
          .filter(member -> member.endsWith("Minor"))
          .forEach(
              member -> sums.merge(member, one.getJsonNumber(member).longValueExact(), Long::sum));
    }
    return sums;
  }

  private long ofOrders(String member) {
    return orders.stream()
        .map(order -> shop.get(Api.ORDERS + "/" + order).send().json())
        .mapToLong(order -> order.getJsonNumber(member).longValueExact())
        .sum();
  }

  /** What the movements of all days add up to, in small pages. */
  private Map<String, Long> movements() {
    Map<String, Long> sums = new TreeMap<>();
    for (String day :
        items(MONEY).stream().map(one -> one.getString("day")).collect(Collectors.toSet())) {
      String next = MONEY + "/" + day + "?currency=" + CURRENCY + "&limit=3";
      while (next != null) {
        Answer page = operator.get(next).send();
        for (JsonObject one : page.json().getJsonArray("items").getValuesAs(JsonObject.class)) {
          if (one.get("countsAs") != JsonValue.NULL) {
            count(sums, one.getString("countsAs"), one.getJsonNumber("amountMinor").longValue());
          }
        }
        next = page.header("Link").map(link -> link.substring(1, link.indexOf('>'))).orElse(null);
      }
    }
    return sums;
  }

  private static void count(Map<String, Long> sums, String figure, long amount) {
    sums.merge(figure + "Minor", amount, Long::sum);
    if (List.of("applied", "waiting", "returned").contains(figure)) {
      sums.merge("arrivedMinor", amount, Long::sum);
    }
  }

  /** The same from the file, whose amounts have a decimal mark. */
  private Map<String, Long> file() {
    Answer answer = operator.get(MONEY).header("Accept", "text/csv").send();
    assertThat(answer.header("Content-Type")).hasValue("text/csv;charset=UTF-8");
    List<String> lines = answer.text().substring(1).lines().toList();
    List<String> titles = List.of(lines.get(0).split(",", -1));
    Map<String, Long> sums = new TreeMap<>();
    for (String line : lines) {
      String[] cells = line.split(",", -1);
      for (int i = 3; cells[2].equals(CURRENCY) && i < 9; i++) {
        long minor = new BigDecimal(cells[i]).movePointRight(2).longValueExact();
        sums.merge(titles.get(i) + "Minor", minor, Long::sum);
      }
    }
    return sums;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "?from=yesterday | 'from' must be a day such as 2030-12-31.",
        "?to=2026-02-30 | 'to' must be a day such as 2030-12-31.",
        "?from=2026-03-02&to=2026-03-01 | 'from' must not be after 'to'",
        "?from=2025-03-01&to=2026-03-02 | 'from' must be at most 365 days before 'to'.",
        "/2026-3-1 | 'day' must be a day such as 2030-12-31.",
        "/9999-12-31 | 'day' must be a day such as 2030-12-31.",
        "/2026-03-01?after=x | 'after' must come from the Link header of this list."
      })
  void aWrongDayIsRefused(String question, String why) {
    for (String accepted : List.of("application/json", "text/csv")) {
      if (question.contains("after=") && accepted.equals("text/csv")) {
        continue;
      }
      Answer answer = operator.get(MONEY + question).header("Accept", accepted).send();
      assertThat(answer.summary()).as(accepted).isEqualTo("400 invalid-parameter");
      assertThat(answer.json().getString("detail")).startsWith(why);
    }
  }

  @Test
  void aYearCanBeAskedForAndWhoTakesAnythingGetsJson() {
    Answer answer =
        operator.get(MONEY + "?from=2024-01-01&to=2024-12-31").header("Accept", "*/*").send();
    assertThat(answer.json().toString())
        .isEqualTo(
            "{\"from\":\"2024-01-01\",\"to\":\"2024-12-31\",\"timeZone\":\"UTC\",\"items\":[]}");
  }

  /** Spreadsheets would calculate it. */
  @Test
  void aReferenceThatLooksLikeAFormulaStaysText() {
    Settlement money = Settlement.of("nothing").withReference("=1+1-" + id);
    tell(money);
    String day =
        site.rows()
            .run(
                "SELECT CAST(recorded_at AS DATE) FROM payment WHERE provider_ref = ?",
                "=1+1-" + id)
            .get(0);
    assertThat(operator.get(MONEY + "/" + day).header("Accept", "text/csv").send().text())
        .contains(",'=1+1-" + id + ",");
  }
}
