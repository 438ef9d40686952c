package org.justonce.it.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.justonce.it.rig.ConsolePages.encode;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.dhatim.fastexcel.reader.Cell;
import org.dhatim.fastexcel.reader.CellType;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.Row;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.ConsolePages;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestArchive;

/** Tests the console's search, and the filtering, sorting and export of its lists. */
abstract class ConsoleSearchContract {

  private final String id = UUID.randomUUID().toString();
  private final long amount = ConsoleFixtures.rareAmount();
  private final Site app;
  private final ConsoleFixtures fixtures;
  private final ConsolePages operator;

  ConsoleSearchContract(Site app) {
    this.app = app;
    this.fixtures = new ConsoleFixtures(app);
    this.operator = ConsolePages.of(app, Api.OPERATOR);
  }

  private void assertSearchOpens(String searchTerm, String page) {
    Answer response = operator.open("search.xhtml?q=" + encode(searchTerm));
    assertThat(response.header("Location").orElse("nowhere"))
        .as(searchTerm)
        .contains("/admin/" + page);
  }

  @Test
  void oneHitLeadsStraightToItsPage() {
    String order = fixtures.placeOrder("Bestellung é" + id, amount);
    String payment = fixtures.reportPayment("pi_" + id, order, amount);
    app.acme().order(TestArchive.sku(46), 1).key("key-" + id).send();
    String event = app.rows().run("SELECT id FROM outbox WHERE stream = ?", order).get(0);

    for (String searchTerm :
        List.of(
            order,
            " " + order.toUpperCase(Locale.ROOT) + "\t",
            "“#" + order + "”,",
            order.substring(19),
            "Bestellung e\u0301" + id,
            "LUNG É" + id.substring(0, 8))) {
      assertSearchOpens(searchTerm, "order.xhtml?id=" + order);
    }
    // the ids of other orders from the same millisecond may have the same prefix
    Answer byPrefix = operator.open("search.xhtml?q=" + encode(order.substring(0, 23) + "…"));
    assertThat(byPrefix.header("Location").orElseGet(byPrefix::text))
        .contains("order.xhtml?id=" + order)
        .doesNotContain(event);
    assertSearchOpens("pi_" + id, "payment.xhtml?id=" + payment);
    assertSearchOpens(payment, "payment.xhtml?id=" + payment);
    assertSearchOpens("key-" + id, "record.xhtml?id=");
    assertSearchOpens(event, "outbox-event.xhtml?id=" + event);
    assertSearchOpens(TestArchive.sku(46), "product.xhtml?sku=" + TestArchive.sku(46));
  }

  @Test
  void severalHitsAreListedAndNoHitShowsAMessage() {
    String order = fixtures.placeOrder("W-" + id, amount);
    app.webhooks()
        .deliver("m-" + id, Settlement.of(order).withReference("tx-" + id).asCallback())
        .send();

    assertThat(operator.read("search.xhtml?q=" + id))
        .containsSubsequence(
            "Orders", "W-" + id, "Other results", "Payment", "tx-" + id, "m-" + id, "Message");
    for (String unmatchedTerm :
        List.of("no-" + id, "%%%%", "_".repeat(30), "!!!!", "'; --", "x".repeat(300))) {
      assertThat(operator.read("search.xhtml?q=" + encode(unmatchedTerm))).contains("No results.");
    }
    assertThat(operator.read("search.xhtml?q=a%00b"))
        .contains("The search must not contain")
        .doesNotContain("No results");
  }

  @Test
  void paymentsAreFilteredByOrderAmountAndDay() {
    String order = fixtures.placeOrder("W-" + id, amount);
    fixtures.reportPayment("tx-" + id, order, amount);
    String decimalAmount = BigDecimal.valueOf(amount, 2).toPlainString();
    LocalDate day =
        LocalDate.parse(
            app.rows()
                .run("SELECT CAST(recorded_at AS DATE) FROM payment WHERE order_id = ?", order)
                .get(0));
    String orderFilter = "order=" + order;

    for (String query :
        List.of(
            orderFilter,
            "order=W-" + id,
            "amount=" + decimalAmount,
            "amount=" + decimalAmount.replace('.', ',') + "0",
            orderFilter + "&hours=24",
            orderFilter + "&from=" + day + "&to=" + day)) {
      assertThat(operator.read("payments.xhtml?" + query)).as(query).contains("tx-" + id);
    }
    for (String query :
        List.of(
            "amount=" + amount,
            "status=UNAPPLIED",
            "provider=other",
            "to=" + day.minusDays(1),
            "from=" + day.plusDays(1))) {
      assertThat(operator.read("payments.xhtml?" + orderFilter + "&" + query))
          .as(query)
          .contains("No payments found.");
    }
    assertThat(operator.read("orders.xhtml?total=" + decimalAmount + "&from=" + day.minusDays(1)))
        .contains("W-" + id);
    assertThat(operator.read("payments.xhtml?amount=1.290,00"))
        .contains("Amount must be an amount such as 12.90");
  }

  @Test
  void pagingReturnsEachRowOnceInEverySortOrder() {
    List<String> oldestFirst =
        IntStream.range(0, 27).mapToObj(i -> "tx%02d-%s".formatted(i, id)).toList();
    oldestFirst.forEach(
        reference ->
            fixtures.reportPayment(reference, id, 1 + (oldestFirst.indexOf(reference) % 3)));
    List<String> smallestFirst =
        oldestFirst.stream()
            .sorted(Comparator.comparingInt(one -> oldestFirst.indexOf(one) % 3))
            .toList();

    assertThat(readAllPages("OLDEST")).isEqualTo(oldestFirst);
    assertThat(readAllPages("NEWEST")).isEqualTo(reversed(oldestFirst));
    assertThat(readAllPages("SMALLEST")).isEqualTo(smallestFirst);
    assertThat(readAllPages("LARGEST")).isEqualTo(reversed(smallestFirst));
    assertThat(operator.open("payments.xhtml?format=csv&order=" + id).text()).hasLineCount(28);
  }

  private static List<String> reversed(List<String> list) {
    List<String> copy = new ArrayList<>(list);
    Collections.reverse(copy);
    return copy;
  }

  private List<String> readAllPages(String sort) {
    List<String> references = new ArrayList<>();
    String address = "payments.xhtml?order=" + id + "&sort=" + sort;
    String previous = null;
    while (address != null) {
      String page = operator.open(address).text();
      assertThat(link(page, "prev")).isEqualTo(previous);
      Pattern.compile("tx\\d\\d-" + id)
          .matcher(page)
          .results()
          .map(MatchResult::group)
          .forEach(references::add);
      previous = address;
      address = link(page, "next");
    }
    return references;
  }

  /** Returns the target of the link with this {@code rel}, or null if the page has none. */
  private static String link(String page, String relation) {
    Matcher link = Pattern.compile("href=\"([^\"]*)\" rel=\"" + relation + "\"").matcher(page);
    return link.find() ? link.group(1).replace("&amp;", "&") : null;
  }

  @Test
  void anExportHasTypedDatesAndAmountsAndEscapesFormulas() throws IOException {
    String formula = "=1+" + id;
    fixtures.reportPayment(formula, id, 2580);
    String refundEvent =
        Settlement.of(id)
            .withReference(formula)
            .withAmount(80)
            .asCallback()
            .replace("payment.settled", "payment.refunded")
            .replace("\"orderId\"", "\"refundRef\":\"re-" + id + "\",\"orderId\"");
    app.webhooks().deliver("back-" + id, refundEvent).send();
    LocalDate today = LocalDate.now(ZoneOffset.UTC);

    Row payment = rowWith(formula, "payments.xhtml?format=xlsx&order=" + id);
    Row movement =
        rowWith(formula, "money.xhtml?movements=true&format=xlsx&from=" + today.minusDays(30));

    assertThat(rowWith("re-" + id, "money.xhtml?movements=true&format=xlsx").getCell(10).asNumber())
        .isEqualByComparingTo("-0.80");
    assertThat(payment.getCell(7).asNumber()).isEqualByComparingTo("25.80");
    assertThat(movement.getCell(10).asNumber()).isEqualByComparingTo("25.80");
    for (Row row : List.of(payment, movement)) {
      assertThat(row.getCell(0).asDate().toLocalDate())
          .isBetween(today.minusDays(1), today.plusDays(1));
      assertThat(row.stream().filter(Objects::nonNull).map(Cell::getType))
          .doesNotContain(CellType.FORMULA);
    }
    assertThat(operator.open("payments.xhtml?format=csv&order=" + id).text())
        .contains("'" + formula, ",EUR,25.80");
  }

  private Row rowWith(String text, String file) throws IOException {
    try (ReadableWorkbook book =
        new ReadableWorkbook(new ByteArrayInputStream(operator.open(file).body()))) {
      return book.getFirstSheet().read().stream()
          .filter(row -> row.stream().anyMatch(cell -> cell != null && cell.getText().equals(text)))
          .findFirst()
          .orElseThrow();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"orders", "refunds", "records", "inbox", "message-failures", "outbox", "audit"})
  void aListIsExportedAsCsv(String list) {
    String query = "?format=csv&tenant=nobody&hours=1&stream=none";
    Answer file = operator.open(list + ".xhtml" + query);

    assertThat(file.header("Content-Disposition").orElse("")).contains("filename=\"" + list + "-");
    assertThat(file.text().lines().findFirst().orElseThrow()).contains("(UTC)");
  }
}
