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

/** Tests on each database that the daily reconciliation report agrees with the orders. */
abstract class ReconciliationReportContract {

  private static final String REPORT_PATH = Api.ADMIN + "/money";

  /** No other test uses this currency, so this test knows all of its payments. */
  private static final String CURRENCY = "NOK";

  private static final String OTHER_PROVIDER = "other-pay";

  private final String id = UUID.randomUUID().toString();
  private final List<String> orders = new ArrayList<>();
  private final Site app;
  private final Api shop;
  private final Api operator;
  private int webhookCount;

  ReconciliationReportContract(Site app) {
    this.app = app;
    this.shop = app.acme();
    this.operator = app.as(Api.OPERATOR);
  }

  /** Places an order of 100 minor units that allows partial payments. */
  private String placeOrder() {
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

  private Settlement payment(String order, String reference, long amount) {
    return new Settlement(Settlement.PROVIDER, reference + "-" + id, order, amount, CURRENCY);
  }

  private void sendWebhook(Settlement payment) {
    sendWebhook("payment.settled", "", payment);
  }

  private void sendWebhook(String type, String field, Settlement payment) {
    webhookCount++;
    String event =
        payment
            .asCallback()
            .replace("payment.settled", type)
            .replace("\"orderId\"", field + "\"orderId\"");
    app.webhooks()
        .as(payment.provider())
        .deliver(id + "-" + webhookCount, event)
        .send()
        .assertStatus(200);
  }

  private void reportRefund(String type, String reference, Settlement payment) {
    sendWebhook(type, "\"refundRef\":\"%s-%s\",".formatted(reference, id), payment);
  }

  private void reportDispute(String type, String reference, Settlement payment) {
    sendWebhook(type, "\"disputeRef\":\"%s-%s\",".formatted(reference, id), payment);
  }

  private void resolveAsOperator(Settlement payment, String decision) {
    String paymentId =
        app.rows()
            .run(
                "SELECT id FROM payment WHERE provider_ref = ? AND provider = ?",
                payment.providerRef(),
                payment.provider())
            .get(0);
    operator.resolve(paymentId, decision).send().assertStatus(200);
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

  private void createPaymentsRefundsAndDisputes() {
    makeProduct();
    String fullyPaidOrder = placeOrder();
    sendWebhook(payment(fullyPaidOrder, "whole", 100));
    reportRefund("payment.refunded", "re-1", payment(fullyPaidOrder, "whole", 30));
    reportRefund("payment.refund-failed", "re-2", payment(fullyPaidOrder, "whole", 11));

    String partlyPaidOrder = placeOrder();
    sendWebhook(payment(partlyPaidOrder, "same", 40));
    Settlement sameReference = payment(partlyPaidOrder, "same", 25).withProvider(OTHER_PROVIDER);
    sendWebhook(sameReference);
    resolveAsOperator(sameReference, Api.applyTo(partlyPaidOrder));
    reportRefund("payment.refunded", "re-3", sameReference.withAmount(5));

    String cancelledOrder = placeOrder();
    Settlement reappliedPart = payment(cancelledOrder, "moved", 50);
    Settlement refundedPart = payment(cancelledOrder, "sent-back", 20);
    sendWebhook(reappliedPart);
    sendWebhook(refundedPart);
    shop.cancel(cancelledOrder).send();
    resolveAsOperator(reappliedPart, Api.applyTo(placeOrder()));
    resolveAsOperator(refundedPart, Api.refund());

    String disputedOrder = placeOrder();
    sendWebhook(payment(disputedOrder, "disputed", 100));
    reportDispute("payment.disputed", "dp-1", payment(disputedOrder, "disputed", 60));
    reportDispute("payment.dispute-won", "dp-2", payment(disputedOrder, "disputed", 7));
    sendWebhook(payment("nothing", "stray", 70));
  }

  @Test
  void theDailyTotalsMatchTheOrderTotals() {
    createPaymentsRefundsAndDisputes();
    Map<String, Long> reportSums = sums(itemsInCurrency(REPORT_PATH));
    assertThat(reportSums)
        .isEqualTo(
            Map.of(
                "arrivedMinor", 405L,
                "appliedMinor", 315L,
                "waitingMinor", 70L,
                "returnedMinor", 20L,
                "givenBackMinor", 55L,
                "disputedMinor", 60L));
    assertThat(sumOverOrders("paidMinor")).isEqualTo(reportSums.get("appliedMinor"));
    assertThat(sumOverOrders("refundedMinor")).isEqualTo(reportSums.get("givenBackMinor") - 20);
    assertThat(sumOverOrders("disputedMinor")).isEqualTo(reportSums.get("disputedMinor"));
    assertThat(itemsInCurrency(REPORT_PATH + "/check"))
        .extracting(
            item ->
                "%s %s of it %s without, orders %s, difference %s"
                    .formatted(
                        item.getString("figure"),
                        item.get("listedMinor"),
                        item.get("withoutOrderMinor"),
                        item.get("ordersMinor"),
                        item.get("differenceMinor")))
        .containsExactly(
            "applied 315 of it 0 without, orders 315, difference 0",
            "givenBack 55 of it 20 without, orders 35, difference 0",
            "disputed 60 of it 0 without, orders 60, difference 0");
    assertThat(movementSums()).isEqualTo(reportSums);
    assertThat(csvSums()).isEqualTo(reportSums);
  }

  private List<JsonObject> itemsInCurrency(String path) {
    return operator.get(path).send().assertStatus(200).items().stream()
        .filter(item -> !item.isNull("currency") && item.getString("currency").equals(CURRENCY))
        .toList();
  }

  private static Map<String, Long> sums(List<JsonObject> items) {
    Map<String, Long> sums = new TreeMap<>();
    for (JsonObject item : items) {
      item.keySet().stream()
          .filter(field -> field.endsWith("Minor"))
          .forEach(
              field -> sums.merge(field, item.getJsonNumber(field).longValueExact(), Long::sum));
    }
    return sums;
  }

  private long sumOverOrders(String field) {
    return orders.stream()
        .map(order -> shop.get(Api.ORDERS + "/" + order).send().json())
        .mapToLong(order -> order.getJsonNumber(field).longValueExact())
        .sum();
  }

  /** Sums the single payments, refunds and disputes of all days, reading them in small pages. */
  private Map<String, Long> movementSums() {
    Map<String, Long> sums = new TreeMap<>();
    for (String day :
        itemsInCurrency(REPORT_PATH).stream()
            .map(item -> item.getString("day"))
            .collect(Collectors.toSet())) {
      String next = REPORT_PATH + "/" + day + "?currency=" + CURRENCY + "&limit=3";
      while (next != null) {
        Answer page = operator.get(next).send();
        for (JsonObject item : page.items()) {
          if (!JsonValue.NULL.equals(item.get("countsAs"))) {
            addToSums(
                sums, item.getString("countsAs"), item.getJsonNumber("amountMinor").longValue());
          }
        }
        next = page.header("Link").map(link -> link.substring(1, link.indexOf('>'))).orElse(null);
      }
    }
    return sums;
  }

  private static void addToSums(Map<String, Long> sums, String figure, long amount) {
    sums.merge(figure + "Minor", amount, Long::sum);
    if (List.of("applied", "waiting", "returned").contains(figure)) {
      sums.merge("arrivedMinor", amount, Long::sum);
    }
  }

  /** Sums the CSV report, whose amounts are decimal numbers. */
  private Map<String, Long> csvSums() {
    Answer response = operator.get(REPORT_PATH).header("Accept", "text/csv").send();
    assertThat(response.header("Content-Type")).hasValue("text/csv;charset=UTF-8");
    List<String> lines = response.text().substring(1).lines().toList();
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
        "/9999-12-31 | 'day' must be from 1970-01-01 to 9999-12-30.",
        "/2026-03-01?after=x | 'after' must come from the Link header of this list."
      })
  void anInvalidDayRangeOrCursorIsRejected(String query, String detail) {
    for (String mediaType : List.of("application/json", "text/csv")) {
      if (query.contains("after=") && mediaType.equals("text/csv")) {
        continue;
      }
      Answer response = operator.get(REPORT_PATH + query).header("Accept", mediaType).send();
      assertThat(response.summary()).as(mediaType).isEqualTo("400 invalid-parameter");
      assertThat(response.json().getString("detail")).startsWith(detail);
    }
  }

  @Test
  void aWholeYearCanBeRequestedAndJsonIsTheDefaultFormat() {
    Answer response =
        operator.get(REPORT_PATH + "?from=2024-01-01&to=2024-12-31").header("Accept", "*/*").send();
    assertThat(response.json().toString())
        .isEqualTo(
            "{\"from\":\"2024-01-01\",\"to\":\"2024-12-31\",\"timeZone\":\"UTC\",\"items\":[]}");
  }

  /** A spreadsheet would otherwise evaluate the reference. */
  @Test
  void aReferenceThatLooksLikeAFormulaStaysText() {
    Settlement payment = Settlement.of("nothing").withReference("=1+1-" + id);
    sendWebhook(payment);
    String day =
        app.rows()
            .run(
                "SELECT CAST(recorded_at AS DATE) FROM payment WHERE provider_ref = ?",
                "=1+1-" + id)
            .get(0);
    assertThat(operator.get(REPORT_PATH + "/" + day).header("Accept", "text/csv").send().text())
        .contains(",'=1+1-" + id + ",");
  }
}
