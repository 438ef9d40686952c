package org.justonce.it.compat;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.summingInt;
import static org.assertj.core.api.Assertions.assertThat;
import static org.justonce.it.compat.BooksClient.MAX_PAGE_SIZE;
import static org.justonce.it.compat.BooksClient.entriesOf;
import static org.justonce.it.compat.UpgradeStubs.GIRO_PROVIDER;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.justonce.fixture.Rows;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.ConsolePages;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestBed;

/**
 * Extends the upgrade tests to the journal, the reserved units and the order ids that {@link
 * Schema71Writer} stored.
 *
 * <p>Each test also passes alone. The repeats are sent first, because their results are those of
 * the release's state. The checks of the whole books run last, so that they cover every change.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class Schema71Contract extends Schema71CorrectionsContract {

  private static final int BEFORE_ALL_CHANGES = Order.DEFAULT - 1;
  private static final int AFTER_ALL_CHANGES = Order.DEFAULT + 1;

  /** The findings of the money check that mean broken books, rather than work for an operator. */
  private static final Set<String> BROKEN_BOOKS =
      Set.of("RECEIPT_OVER_REVERSED", "SHARES_DO_NOT_ADD_UP", "ORDER_OVERPAID");

  private final JsonObject correctedTotalsAtTheStart;
  private final JsonValue findingsAtTheStart;

  Schema71Contract(TestBed bed, ReleasedData data, String name) {
    this(bed, data, name, _ -> {});
  }

  Schema71Contract(TestBed bed, ReleasedData data, String name, Consumer<Rows> beforeStart) {
    super(bed, data, name, beforeStart.andThen(Schema71Contract::endWaitingTimes));
    correctedTotalsAtTheStart = orders.totals(Schema71Writer.PROVIDERS);
    findingsAtTheStart = orders.getAdminJson("/money/check").get("findings");
  }

  /** Ends the stopped node's leases and backoffs, for which the tests would wait up to a minute. */
  private static void endWaitingTimes(Rows rows) {
    rows.run(
        """
        UPDATE work_item SET due_at = (SELECT MIN(created_at) FROM customer_order)
        WHERE owner IS NOT NULL OR failing_since IS NOT NULL""");
  }

  List<JsonObject> wholeJournal() {
    return entriesOf(books.journalPages("", MAX_PAGE_SIZE));
  }

  private String closedDay() {
    return shiftedDay(recordedValues.getString("closedDay"));
  }

  @Test
  void theTotalsOfCorrectedPaymentsAndTheFindingsAreThoseOfTheRelease() {
    assertThat(correctedTotalsAtTheStart)
        .containsAllEntriesOf(recordedValues.getJsonObject("correctedTotals"));
    assertReadsAsRecorded("the findings", findingsAtTheStart, recordedValues.get("findings"));
  }

  @Test
  @Order(BEFORE_ALL_CHANGES)
  void repeatedWebhooksClaimsAndCorrectionsAreRecognizedUnderOldIdsAndNewOnes() {
    for (JsonObject request :
        recordedValues.getJsonArray("repeats").getValuesAs(JsonObject.class)) {
      if (request.containsKey("webhookId")) {
        assertThat(
                books.deliver(
                    request.getString("provider"),
                    request.getString("webhookId"),
                    request.getString("body")))
            .as("%s", request)
            .isEqualTo("DUPLICATE_DELIVERY");
      }
      assertThat(books.repeat(request)).as("%s", request).isEqualTo(request.getString("result"));
    }

    JsonObject balances = recordedValues.getJsonObject("balances");
    assertThat(balances.keySet())
        .allSatisfy(
            order ->
                assertThat(books.balance(order)).as(order).isEqualTo(balances.getString(order)));
    assertThat(orders.totals(Schema71Writer.PROVIDERS)).isEqualTo(correctedTotalsAtTheStart);
    assertThat(newEntries())
        .noneMatch(entry -> Schema71Writer.PROVIDERS.contains(entry.getString("provider", "")))
        .noneMatch(entry -> balances.containsKey(entry.getString("orderReference", "")));
  }

  /** A cursor holds its entry's number, so it would get 409 if the entries were renumbered. */
  @Test
  @Order(AFTER_ALL_CHANGES)
  void eachCursorOfTheReleaseLeadsToTheSameEntriesAndTheSameNextCursor() {
    String cursor = "";
    for (JsonObject page : recordedPages) {
      assertReadsAsRecorded(
          "the page after '" + cursor + "'",
          books.journalPage(cursor, page.getJsonArray("items").size()),
          page);
      cursor = page.getString("cursor");
    }
  }

  /** If two entries had one number, a reader of single entries would skip one of them. */
  @Test
  @Order(AFTER_ALL_CHANGES)
  void theJournalContinuesBehindTheReleasesLastEntryWithoutDuplicates() {
    List<JsonObject> added = entriesOf(books.journalPages(lastRecordedCursor(), 1));
    List<JsonObject> all = wholeJournal();

    int recordedCount = entriesOf(recordedPages).size();
    assertThat(added).isNotEmpty();
    assertThat(all.subList(recordedCount, recordedCount + added.size())).isEqualTo(added);
    assertThat(all).extracting(entry -> entry.getString("id")).doesNotHaveDuplicates();
  }

  @Test
  void anEntryThatTheReleaseLeftUnpostedIsPostedOnce() {
    assertNewEntries("unposted", "PAYMENT 700 unapplied");
  }

  @Test
  @Order(AFTER_ALL_CHANGES)
  void theClosedDayIsFinalAndKeepsItsEntries() {
    List<JsonObject> recordedEntries =
        entriesOf(recordedPages).stream()
            .filter(entry -> entry.get("day").equals(recordedValues.get("closedDay")))
            .toList();

    JsonObject day =
        orders.getAdminJson(
            "/journal?from=%1$s&to=%1$s&limit=%2$d".formatted(closedDay(), MAX_PAGE_SIZE));

    assertThat(day.getBoolean("final")).isTrue();
    assertReadsAsRecorded(
        "the closed day", day.get("items"), Json.createArrayBuilder(recordedEntries).build());
    assertThat(newEntries())
        .allSatisfy(
            entry -> assertThat(LocalDate.parse(entry.getString("day"))).isAfter(closedDay()));
  }

  /** The statement comes from stored sums, to which both builds have added on the open day. */
  @Test
  @Order(AFTER_ALL_CHANGES)
  void theStatementShowsTheSumOfAProvidersEntries() {
    int netMinor =
        wholeJournal().stream()
            .filter(entry -> GIRO_PROVIDER.equals(entry.getString("provider", null)))
            .mapToInt(entry -> entry.getInt("amountMinor"))
            .sum();

    String statement =
        ConsolePages.of(new Site(server, null), Api.OPERATOR)
            .read("statement.xhtml?from=" + closedDay());

    String net = String.format(Locale.ROOT, "%,.2f", BigDecimal.valueOf(netMinor, 2));
    assertThat(statement).containsPattern("Net change[^A-Za-z]*" + Pattern.quote("€" + net + " "));
  }

  @Test
  @Order(AFTER_ALL_CHANGES)
  void theEntriesOfEachCorrectedOrderAddUpToItsBalance() {
    List<JsonObject> entries = wholeJournal();
    Map<String, Integer> money = sumsByOrder(entries, "amountMinor");
    Map<String, Integer> writeOffs = sumsByOrder(entries, "writtenOffMinor");

    for (String reference : recordedValues.getJsonObject("balances").keySet()) {
      JsonObject order = orders.order(reference);
      assertThat(money.getOrDefault(reference, 0))
          .as("the money of " + reference)
          .isEqualTo(
              order.getInt("paidMinor")
                  - order.getInt("refundedMinor")
                  - order.getInt("disputedMinor"));
      assertThat(writeOffs.getOrDefault(reference, 0))
          .as("the write-off of " + reference)
          .isEqualTo(order.getInt("writtenOffMinor"));
    }
  }

  private static Map<String, Integer> sumsByOrder(List<JsonObject> entries, String field) {
    return entries.stream()
        .collect(
            groupingBy(
                entry -> entry.getString("orderReference", ""),
                summingInt(entry -> entry.getInt(field))));
  }

  @Test
  @Order(AFTER_ALL_CHANGES)
  void theMoneyCheckStaysClean() {
    JsonObject check = orders.getAdminJson("/money/check");

    assertThat(check.getJsonArray("items").getValuesAs(JsonObject.class))
        .isNotEmpty()
        .allSatisfy(figure -> assertThat(figure.getInt("differenceMinor")).isZero());
    assertThat(check.getJsonArray("findings").getValuesAs(JsonObject.class))
        .filteredOn(finding -> BROKEN_BOOKS.contains(finding.getString("type")))
        .isSubsetOf(findingsAtTheStart.asJsonArray().getValuesAs(JsonObject.class));
  }

  private String cocoaStock() {
    JsonObject product = new Api(server, Api.OPERATOR).get(Schema71Writer.COCOA_PATH).send().json();
    return "%d available, %d reserved, %d sold"
        .formatted(product.getInt("available"), product.getInt("reserved"), product.getInt("sold"));
  }

  @Test
  void theCountOfReservedUnitsFollowsOldOrdersAndNewOnes() {
    assertThat(cocoaStock()).isEqualTo("77 available, 7 reserved, 16 sold");

    orders.sendPaymentWebhook(
        GIRO_PROVIDER, "settled", "cocoaToPay", 100, Map.of("orderId", orders.id("cocoaToPay")));
    assertThat(cocoaStock()).isEqualTo("77 available, 6 reserved, 17 sold");

    assertThat(post("cocoaToCancel", "cancellation", "")).isEqualTo("200");
    assertThat(cocoaStock()).isEqualTo("79 available, 4 reserved, 17 sold");

    new Api(server, Api.ACME).order("cocoa", 32).send().assertStatus(201);
    assertThat(cocoaStock()).isEqualTo("47 available, 36 reserved, 17 sold");
  }

  private Answer placeAgain(String body) {
    return new Api(server, Api.ACME).post(Api.ORDERS, body).send();
  }

  @Test
  void anOrderThatIsPlacedAgainGetsTheIdThatTheReleaseWouldHaveGivenIt() {
    String expectedId = recordedValues.getString("nextReorderId");

    assertThat(placeAgain(Schema71Writer.REORDER_BODY).assertStatus(201).orderId())
        .isEqualTo(expectedId);
    assertThat(placeAgain(Schema71Writer.REORDER_BODY).assertStatus(200).orderId())
        .isEqualTo(expectedId);
  }

  @Test
  void aPaymentThatNamedALostOrderPaysItWhenItIsPlacedAgain() {
    assertThat(placeAgain(Schema71Writer.invoiceBody("lostAttempt")).assertStatus(201).orderId())
        .isEqualTo(recordedValues.getString("lostAttemptId"));

    orders.awaitState("lostAttempt", "PAID +1000 -0");
    assertNewEntries("lostAttempt", "ALLOCATION -1000 unapplied", "ALLOCATION 1000 lostAttempt");
  }
}
