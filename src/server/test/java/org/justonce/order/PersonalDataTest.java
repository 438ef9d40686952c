package org.justonce.order;

import static org.assertj.core.api.Assertions.assertThat;
import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonObject;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.justonce.business.TenantScope;
import org.justonce.fixture.OnEachDatabase;
import org.justonce.fixture.OnEachDatabase.BeforeDatabase;
import org.justonce.fixture.Rivals;
import org.justonce.fixture.TestDatabase;
import org.justonce.node.paging.SortedQuery;
import org.justonce.order.command.OrderDetails;
import org.justonce.order.command.PlaceOrder;
import org.justonce.order.job.MetadataIndexing;
import org.justonce.order.search.MetadataBackfill;
import org.justonce.order.search.MetadataIndex;
import org.justonce.payment.Arrival;
import org.justonce.payment.Decision;
import org.justonce.payment.Door;
import org.justonce.payment.PaymentFact;
import org.justonce.platform.Database;
import org.justonce.sql.Identifiers;
import org.justonce.sql.StoredInstant;

/** Tests the search by metadata, and the erasure of personal data from orders and events. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@OnEachDatabase
class PersonalDataTest {

  @AutoClose private final Rivals threads = new Rivals();
  private TestedOrders shop;
  private Database database;
  private String email;

  @BeforeDatabase
  void createServices(TestDatabase testDatabase) {
    shop = new TestedOrders(testDatabase);
    database = shop.transactions.database;
  }

  @BeforeEach
  void chooseEmail() {
    email = "ann." + UUID.randomUUID() + "@example.org";
  }

  private String place(String tenant, String reference, String key, String value) {
    JsonObject metadata = JSON.createObjectBuilder().add(key, value).build();
    PlaceOrder command =
        new PlaceOrder(
            "EUR",
            List.of(new PlaceOrder.Line(null, 1, "Tea", 100L)),
            new OrderDetails(reference, metadata, List.of(), null, false, null, false));
    return ((PlaceResult.Placed) shop.orders.place(tenant, command)).order().id();
  }

  private String place(String key) {
    return place(TestedOrders.TENANT, null, key, email);
  }

  private List<String> find(String keys, String value) {
    List<SortedQuery> queries =
        new MetadataIndex(keys)
            .withText(
                value, (tables, time) -> new SortedQuery("SELECT id FROM " + tables, time, "0"));
    return shop.transactions.commit(
        () ->
            queries.stream()
                .flatMap(
                    each -> each.query().rows(database, row -> row.getString(1), 1000).stream())
                .toList());
  }

  private List<String> indexedKeys(String order) {
    return shop.queryStrings(
        "SELECT metadata_key FROM order_metadata_index WHERE order_id = ?", order);
  }

  private MetadataIndexing indexing(String keys) {
    return new MetadataIndexing(new MetadataIndex(keys), backfill(keys));
  }

  private MetadataBackfill backfill(String keys) {
    return shop.transactions.proxyOf(
        MetadataBackfill.class, new MetadataBackfill(database, new MetadataIndex(keys)));
  }

  private void execute(String sql, Object... values) {
    shop.transactions.commit(() -> database.execute(sql, values));
  }

  @Test
  void onlyASearchableKeyIsIndexedAndItsValueIsFoundInAnyCase() {
    String order = place(TestedOrders.TENANT, null, "email", " Zoe\u0308 . " + email);
    String other = place("note");

    assertThat(find("email", "ZO\u00cb." + email.toUpperCase(Locale.ROOT))).containsExactly(order);
    assertThat(find("none", "zo\u00eb." + email)).isEmpty();
    assertThat(find("phone", "zo\u00eb." + email)).isEmpty();
    assertThat(indexedKeys(other)).isEmpty();
  }

  @Test
  void aKeyThatIsConfiguredLaterFindsAllEarlierOrders() {
    String key = UUID.randomUUID().toString();
    List<String> orders = IntStream.range(0, 503).mapToObj(i -> place(key)).toList();
    execute(
        "UPDATE customer_order SET created_at = ? WHERE metadata LIKE ?",
        Timestamp.from(Instant.parse("2020-01-01T00:00:00Z")),
        "%" + key + "%");
    String newest = place(key);

    indexing("email, " + key).catchUp(StoredInstant.now());

    List<String> found = find(key, email);
    assertThat(orders).filteredOn(order -> !found.contains(order)).isEmpty();
    assertThat(found).contains(newest).hasSize(504);
  }

  @Test
  void anOrderThatAnotherNodeCommitsLateIsIndexedByALaterRun() {
    String key = UUID.randomUUID().toString();
    MetadataIndexing indexing = indexing(key);
    Instant now = StoredInstant.now();
    indexing.catchUp(now);
    String order = place(key);
    execute(
        "UPDATE customer_order SET created_at = ? WHERE id = ?",
        Timestamp.from(now.minusSeconds(30)),
        order);

    indexing.catchUp(now.plusSeconds(10));
    indexing.catchUp(now.plus(Duration.ofMinutes(6)));

    assertThat(find(key, email)).containsExactly(order);
  }

  @Test
  void erasureRemovesTheIndexEntryEvenWhileTheOrderIsBeingIndexed() {
    MetadataBackfill backfill = backfill("email,late");
    for (String key : List.of("email", "late", "late", "late", "late", "late", "late")) {
      String order = place(key);
      AtomicBoolean isFirst = new AtomicBoolean(true);

      threads.race(
          2,
          () -> {
            if (isFirst.getAndSet(false)) {
              return shop.metadataErasure.erase(order);
            }
            backfill.index(order);
            return true;
          });

      assertThat(indexedKeys(order)).isEmpty();
    }
  }

  @Test
  void metadataThatAnOlderReleaseErasedIsNotFound() {
    execute("UPDATE customer_order SET metadata = '{}' WHERE id = ?", place("email"));

    assertThat(find("email", email)).isEmpty();
  }

  private String event(String dataFields) {
    return """
        {"type":"payment.settled","payer":"%1$s","data":{%2$s,"amountMinor":99,"billing":{"id":"%1$s"},"to":["%1$s"]}}"""
        .formatted(email, dataFields);
  }

  private void receivePayment(String providerRef, String claimedOrder) {
    shop.orders.markPaid(
        TenantScope.ALL,
        new PaymentFact("bank", providerRef, claimedOrder, 99, "EUR"),
        new Arrival(Door.CALLBACK, providerRef, event("\"orderId\":\"" + claimedOrder + "\"")));
  }

  private String storeEvent(String provider, String body) {
    String id = Identifiers.next();
    execute(
        "INSERT INTO provider_event (id, provider, reason, body, times, received_at, repeated_at) VALUES (?, ?, 'unknown-type', ?, 1, CURRENT_TIMESTAMP, CURRENT_TIMESTAMP)",
        id,
        provider,
        body);
    execute(
        "INSERT INTO closed_message (id, consumer, message_id, action, body, actor, reason, closed_at, confirmed) VALUES (?, ?, 'm', 'DEAD_LETTER_DISCARDED', ?, 'ann', 'r', CURRENT_TIMESTAMP, 1)",
        id,
        provider.equals("queue") ? "payment-results" : "webhook:" + provider,
        body);
    return id;
  }

  private List<String> rowsWithEmail(String table, String id, String body) {
    return shop.queryStrings(
        "SELECT %s FROM %s WHERE %s LIKE ?".formatted(id, table, body), "%" + email + "%");
  }

  @Test
  void erasureReachesEachProviderEventOfTheOrderAndNoOther() {
    String reference = "W-" + UUID.randomUUID();
    String order = place(TestedOrders.TENANT, reference, "email", email);
    String other = place("email");
    receivePayment("pi_" + order.substring(9), order);
    receivePayment("by-" + reference, reference);
    receivePayment("of-" + other, other);
    String paymentEvent = event("\"providerRef\":\"pi_" + order.substring(9) + "\"");
    storeEvent("bank", event("\"orderId\":\"" + order.toUpperCase(Locale.ROOT) + "\""));
    storeEvent("bank", "order=" + order + "&payer=" + email);
    storeEvent("bank", paymentEvent);
    storeEvent("cards", event("\"reference\":\"" + reference + "\""));
    storeEvent("bank", event("\"object\":{\"payment_intent\":\"pi_" + order.substring(9) + "\"}"));
    storeEvent(
        "queue", paymentEvent.replace("\"amountMinor", "\"provider\":\"bank\",\"amountMinor"));
    List<String> unrelatedEvents =
        List.of(
            storeEvent("cards", paymentEvent),
            storeEvent("bank", paymentEvent.replace("providerRef", "comment")),
            storeEvent(
                "bank",
                paymentEvent.replace(
                    "\"amountMinor", "\"orderId\":\"" + other + "\",\"amountMinor")),
            storeEvent("bank", event("\"orderId\":\"" + other + "\"")));

    shop.metadataErasure.erase(order);

    assertThat(rowsWithEmail("payment", "claimed_order_id", "raw_event")).containsExactly(other);
    assertThat(rowsWithEmail("provider_event", "id", "body")).hasSameElementsAs(unrelatedEvents);
    assertThat(rowsWithEmail("closed_message", "id", "body")).hasSameElementsAs(unrelatedEvents);
    assertThat(shop.queryStrings("SELECT raw_event FROM payment WHERE claimed_order_id = ?", order))
        .containsExactly(
            """
            {"type":"payment.settled","data":{"orderId":"%s","amountMinor":99},"erased":true}"""
                .formatted(order));
  }

  @Test
  void theEventOfAnUnreadablePaymentStaysUntilThePaymentIsResolved() {
    String order = place("email");
    shop.orders.recordUnreadable(
        "bank", order, new Arrival(Door.CALLBACK, order, event("\"sum\":\"1,00\"")));

    shop.metadataErasure.erase(order);
    List<String> unerasedPayments = rowsWithEmail("payment", "id", "raw_event");
    assertThat(unerasedPayments).hasSize(1);

    shop.ungated.dismiss(unerasedPayments.get(0), new Decision("ann", "no money"));
    shop.metadataErasure.erase(order);
    assertThat(rowsWithEmail("payment", "id", "raw_event")).isEmpty();
  }

  @Test
  void erasureSkipsAPaymentWhoseOrderReferenceSeveralTenantsUse() {
    String reference = "W-" + UUID.randomUUID();
    String order = place(TestedOrders.TENANT, reference, "email", email);
    place("globex", reference, "note", "theirs");
    receivePayment("by-" + reference, reference);

    shop.metadataErasure.erase(order);

    assertThat(rowsWithEmail("payment", "claimed_order_id", "raw_event"))
        .containsExactly(reference);
  }
}
