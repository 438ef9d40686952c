package org.justonce.it.compat;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.justonce.it.compat.BooksClient.MAX_PAGE_SIZE;
import static org.justonce.it.compat.OrdersClient.json;
import static org.justonce.it.compat.UpgradeStubs.GIRO_PROVIDER;
import static org.justonce.it.compat.UpgradeStubs.WALLET_PROVIDER;

import jakarta.json.Json;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.justonce.fixture.Rows;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.ApiKeys;
import org.justonce.it.rig.AppServer;
import org.justonce.it.rig.ServerSetup;

/**
 * Adds data for features newer than schema 55 to the snapshot that upgrade tests start from: the
 * journal, corrections, counts of reserved units, and order ids that derive from the content.
 *
 * <p>The release closes a day of the journal by itself, because its first server runs in a time
 * zone that is 24 hours behind that of its second server.
 */
record Schema71Writer(
    Schema55Writer writer,
    BooksClient books,
    JsonObjectBuilder recordedValues,
    List<String> pathsToRecord) {

  /** The settings that a server needs for this data. The zone is twelve hours ahead of UTC. */
  static final Map<String, String> SETTINGS = Map.of(ReleasedData.TIME_ZONE_SETTING, "Etc/GMT-12");

  /** The providers of the corrected payments. No work is pending at them. */
  static final Set<String> PROVIDERS = Set.of(GIRO_PROVIDER, WALLET_PROVIDER);

  /** The API keys of three people, since one would exceed the daily limit. */
  static final String CASHIER_KEY = "key-of-the-cashier";

  static final String BOOKKEEPER_KEY = "key-of-the-bookkeeper";
  static final String CONTROLLER_KEY = "key-of-the-controller";

  static final String COCOA_PATH = "/api/v1/products/cocoa";

  /** An order with every kind of content from which its id is derived. */
  static final String REORDER_BODY =
      json(
          """
          {'currency':'EUR','reference':'W-1017','partialPayments':true,\
          'metadata':{'customer':'c-7','basket':'b-1'},\
          'lines':[{'sku':'espresso-beans-1kg','quantity':2},{'name':'Gift wrap','quantity':1,'unitPriceMinor':200}],\
          'adjustments':[{'label':'Postage','amountMinor':390}]}""");

  /** The pages are small, so that the snapshot has many cursors, which hold entry numbers. */
  private static final int RECORDED_PAGE_SIZE = 10;

  /** Returns the setup in a time zone that is twelve hours behind UTC. */
  static ServerSetup onTheDayBefore(ServerSetup setup) {
    return setup.with(ReleasedData.TIME_ZONE_SETTING, "Etc/GMT+12");
  }

  /** Adds a paid and partly refunded order. Reading the journal then posts the day's entries. */
  static void writeTheDayBefore(AppServer server, JsonObjectBuilder recordedValues) {
    OrdersClient orders = new OrdersClient(server);
    String order =
        new Api(server, Api.ACME).post(Api.ORDERS, invoiceBody("closedDay.from")).send().orderId();
    orders.sendPaymentWebhook(
        GIRO_PROVIDER, "settled", "closedDay", 1000, Map.of("orderId", order));
    orders.sendPaymentWebhook(
        GIRO_PROVIDER, "refunded", "closedDay", 300, Map.of("refundRef", "back-closedDay"));
    recordedValues.add("closedDay", orders.adminItems("/journal").get(0).getString("day"));
  }

  /** Returns an order of 10.00 EUR. */
  static String invoiceBody(String reference) {
    return json(
        "{'currency':'EUR','reference':'%s','lines':[{'name':'Advice','quantity':1,'unitPriceMinor':1000}]}"
            .formatted(reference));
  }

  /** Inserts the keys by SQL, because a key created by an operator counts as that operator. */
  static void addFinanceKeys(Rows rows) {
    ApiKeys.add(rows, CASHIER_KEY, "cashier", null, "finance");
    ApiKeys.add(rows, BOOKKEEPER_KEY, "bookkeeper", null, "finance");
    ApiKeys.add(rows, CONTROLLER_KEY, "controller", null, "finance");
  }

  static void assertNewTablesHaveRows(Rows rows) {
    assertThat(
            List.of(
                "payment WHERE receipt_id IS NOT NULL",
                "payment WHERE named_order_id IS NOT NULL",
                "payment WHERE claim = 'OPEN'",
                "payment WHERE claim = 'HELD'",
                "payment WHERE claim = 'CONFIRMED'",
                "payment WHERE claim = 'MERGED'",
                "refund WHERE payment_id IS NOT NULL",
                "money_back WHERE named_order_id IS NOT NULL",
                "money_back WHERE unassigned_minor > 0",
                "reversal_share",
                "pending_refund",
                "payment_authorization WHERE release_confirmed_at IS NOT NULL",
                "customer_order WHERE lost_minor > 0",
                "customer_order WHERE written_off_minor > 0",
                "approval_plan",
                "journal_entry WHERE value_date IS NOT NULL",
                "journal_total"))
        .allSatisfy(
            table ->
                assertThat(rows.count("SELECT COUNT(*) FROM " + table)).as(table).isPositive());
    assertThat(rows.count("SELECT COUNT(*) FROM journal_day"))
        .as("the days of the journal; write again if it was noon in UTC")
        .isEqualTo(2);
    assertThat(rows.count("SELECT COUNT(*) FROM journal_entry WHERE entry_number IS NULL"))
        .as("the unposted entries; write again if the posting job ran just before the stop")
        .isEqualTo(1);
  }

  void write() {
    new Schema71CorrectionsWriter(writer, books).write(recordedValues);
    reserveUnits();
    cancelOrdersWithReferences();
  }

  private void reserveUnits() {
    new Api(books.orders().server(), Api.OPERATOR)
        .call(
            "PUT",
            COCOA_PATH,
            json("{'name':'Cocoa','currency':'EUR','priceMinor':100}").getBytes(UTF_8))
        .header("Content-Type", "application/json")
        .send()
        .assertStatus(201);
    writer.send(
        Api.OPERATOR, COCOA_PATH + "/stock-movements", "{'quantity':100,'reference':'delivery-1'}");
    orderCocoa("cocoaToPay", 1);
    orderCocoa("cocoaToCancel", 2);
    orderCocoa("cocoaReserved", 4);
    orderCocoa("cocoaCancelled", 8);
    writer.send(Api.ACME, books.orders().path("cocoaCancelled", "cancellation"), "");
    report("cocoaPaid", 1600, orderCocoa("cocoaPaid", 16), "APPLIED");
    pathsToRecord.add(COCOA_PATH);
  }

  private String orderCocoa(String reference, int quantity) {
    return writer
        .send(
            Api.ACME,
            Api.ORDERS,
            "{'currency':'EUR','reference':'%s','lines':[{'sku':'cocoa','quantity':%d}]}"
                .formatted(reference, quantity))
        .orderId();
  }

  private void report(String providerRef, long amountMinor, String orderId, String outcome) {
    assertThat(
            books
                .orders()
                .sendPaymentWebhook(
                    GIRO_PROVIDER, "settled", providerRef, amountMinor, Map.of("orderId", orderId)))
        .isEqualTo(outcome);
  }

  /** The last two digits of a derived id count the cancelled orders with the same content. */
  private void cancelOrdersWithReferences() {
    String firstId = placeAndCancel(REORDER_BODY);
    assertThat(placeAndCancel(REORDER_BODY)).isEqualTo(withAttempt(firstId, "01"));
    recordedValues.add("nextReorderId", withAttempt(firstId, "02"));

    // After a restore, a provider can report a payment for an attempt that the database has lost.
    String lostId = withAttempt(placeAndCancel(invoiceBody("lostAttempt")), "01");
    report("lostAttempt", 1000, lostId, "UNAPPLIED");
    recordedValues.add("lostAttemptId", lostId);
  }

  private static String withAttempt(String orderId, String attempt) {
    return orderId.substring(0, orderId.length() - attempt.length()) + attempt;
  }

  private String placeAndCancel(String body) {
    String id = writer.send(Api.ACME, Api.ORDERS, body).orderId();
    writer.send(Api.ACME, Api.ORDERS + "/" + id + "/cancellation", "");
    pathsToRecord.add(Api.ADMIN_ORDERS + "/" + id);
    return id;
  }

  /** Records the journal, totals, findings and GET paths that must be the same after an upgrade. */
  void recordExpectedState() {
    OrdersClient orders = books.orders();
    List<JsonObject> payments = orders.adminItems("/payments?limit=" + MAX_PAGE_SIZE);
    assertThat(payments).hasSizeLessThan(MAX_PAGE_SIZE);
    for (JsonObject payment : payments) {
      String path = Api.ADMIN_PAYMENTS + "/" + payment.getString("id");
      String provider = payment.getString("provider");
      if (PROVIDERS.contains(provider)) {
        pathsToRecord.addAll(List.of(path, path + "/receipt"));
      } else if (Schema55Writer.IDLE_PROVIDERS.contains(provider) && !payment.isNull("currency")) {
        pathsToRecord.add(path + "/receipt");
      }
    }
    pathsToRecord.addAll(
        List.of(
            Api.ADMIN + "/reversals",
            Api.ADMIN + "/approvals?limit=" + MAX_PAGE_SIZE,
            Api.ADMIN_ORDERS + "?owed=true",
            Api.ADMIN + "/provider-events?provider=" + GIRO_PROVIDER));
    JsonArrayBuilder pages = Json.createArrayBuilder();
    for (JsonObject page : books.journalPages("", RECORDED_PAGE_SIZE)) {
      pages.add(
          Json.createObjectBuilder()
              .add("items", page.get("items"))
              .add("cursor", page.get("cursor")));
    }
    recordedValues
        .add("journalPages", pages)
        .add("correctedTotals", orders.totals(PROVIDERS))
        .add("findings", orders.getAdminJson("/money/check").get("findings"));
  }

  /** Reports money just before the stop, so that its entry has no number and no day yet. */
  void leaveAnEntryUnposted() {
    books
        .orders()
        .sendPaymentWebhook(
            Schema71CorrectionsWriter.PROVIDER_WITHOUT_URL,
            "settled",
            "unposted",
            700,
            Map.of("orderId", "unknown"));
  }
}
