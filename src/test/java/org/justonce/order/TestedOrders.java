package org.justonce.order;

import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import jakarta.persistence.EntityManager;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.justonce.application.TenantScope;
import org.justonce.catalogue.Product;
import org.justonce.catalogue.StockLevels;
import org.justonce.catalogue.TestedCatalogue;
import org.justonce.endpoint.TestedEndpoints;
import org.justonce.messaging.TestedMessaging;
import org.justonce.order.query.OrderQueries;
import org.justonce.order.query.PaymentQueries;
import org.justonce.order.reference.OrderReferenceStore;
import org.justonce.order.search.MetadataIndex;
import org.justonce.order.stock.StockLevelQueries;
import org.justonce.order.value.OrderDetails;
import org.justonce.order.value.PlaceOrder;
import org.justonce.platform.Database;
import org.justonce.platform.SqlQuery;
import org.justonce.platform.TestDatabase;
import org.justonce.platform.Transactions;

/** The order and refund services on the store harness, wired as the container wires them. */
public final class TestedOrders {

  public static final String TENANT = "acme";

  public final Transactions transactions;
  public final TestedCatalogue stock;
  public final StockLevels levels;
  public final OrderService orders;
  public final OrderQueries queries;
  public final Stakes stakes;
  public final MetadataErasure erasure;
  public final PaymentQueries paymentQueries;
  public final RefundService refunds;
  public final RefundOutcomeService answers;
  public final UnappliedPayments unapplied;
  public final PaymentResolutionService resolutions;
  public final PaymentReversalService moneyBack;

  private final TestDatabase rows;

  public TestedOrders(TestDatabase rows) {
    this.rows = rows;
    transactions = new Transactions(rows);
    EntityManager entities = transactions.entityManager;
    Database database = transactions.database;
    levels = new StockLevelQueries(entities);
    stock = new TestedCatalogue(transactions, levels);
    OrderStore store =
        new OrderStore(
            entities,
            TestedMessaging.outbox(transactions),
            TestedEndpoints.audience(),
            database,
            transactions.postponed);
    PaymentLedger payments = new PaymentLedger(entities);
    OrderHistory history = new OrderHistory(entities);
    PaymentReversalLedger ledger =
        new PaymentReversalLedger(
            entities, payments, store, history, Transactions.unobserved(), database);
    Reservations reserved = new Reservations(stock.inventory(), store, database);
    RefundStore refundStore =
        transactions.managed(RefundStore.class, new RefundStore(entities, database));
    Refundables refundables = new Refundables(payments, ledger, refundStore);
    ProviderTenants accounts =
        new ProviderTenants(
            name -> Optional.of("globex").filter(any -> name.endsWith("of-globex.tenants")));
    paymentQueries =
        transactions.managed(PaymentQueries.class, new PaymentQueries(payments, ledger, database));
    OrderPlacement placement =
        new OrderPlacement(
            stock.inventory(),
            new OrderReferenceStore(entities, database),
            store,
            Duration.ofMinutes(30),
            Duration.ofDays(14),
            Duration.ofDays(90));
    orders =
        transactions.managed(
            OrderService.class,
            new OrderService(
                store,
                placement,
                new OrderSettlement(store, payments, ledger, history, accounts),
                stock.inventory(),
                reserved,
                payments,
                ledger,
                history,
                new MetadataIndex("email"),
                database,
                Transactions.unobserved()));
    queries =
        transactions.managed(
            OrderQueries.class, new OrderQueries(entities, store, payments, database));
    refunds =
        transactions.managed(
            RefundService.class,
            new RefundService(
                store,
                refundables,
                refundStore,
                history,
                stock.catalogue(),
                reserved,
                database,
                Transactions.unobserved(),
                Transactions.unobserved()));
    unapplied =
        transactions.managed(
            UnappliedPayments.class,
            new UnappliedPayments(
                store,
                payments,
                ledger,
                refundables,
                refundStore,
                database,
                Transactions.unobserved()));
    resolutions =
        transactions.managed(
            PaymentResolutionService.class,
            new PaymentResolutionService(
                store, orders, payments, ledger, refundables, history, database, accounts));
    moneyBack =
        transactions.managed(
            PaymentReversalService.class,
            new PaymentReversalService(store, payments, ledger, refundStore, history, database));
    answers =
        transactions.managed(
            RefundOutcomeService.class,
            new RefundOutcomeService(
                store, payments, ledger, moneyBack, refundStore, refundables, history, database));
    erasure = transactions.managed(MetadataErasure.class, new MetadataErasure(store, database));
    stakes = new Stakes(store, payments, refundables, refunds, answers, database);
  }

  /** The sku of a new product that costs 100 minor units of EUR. */
  public String product(int available) {
    String sku = UUID.randomUUID().toString();
    rows.run(entities -> entities.persist(new Product(sku, "EUR", 100, available)));
    return sku;
  }

  /** The id of a new order. */
  public String place(String sku, int quantity, boolean partialPayments) {
    return ((PlaceResult.Placed)
            orders.place(TENANT, command(sku, quantity, null, partialPayments)))
        .order()
        .id();
  }

  public static PlaceOrder command(
      String sku, int quantity, String reference, boolean partialPayments) {
    return new PlaceOrder(
        "EUR",
        List.of(new PlaceOrder.Line(sku, quantity)),
        new OrderDetails(reference, JsonValue.EMPTY_JSON_OBJECT, List.of(), null, partialPayments));
  }

  /** The order as the API shows it. */
  public JsonObject order(String id) {
    return queries.find(TenantScope.of(TENANT), id).orElseThrow().json();
  }

  public long available(String sku) {
    return rows.number("SELECT available FROM product WHERE sku = '" + sku + "'");
  }

  /** The types of an order's events, in their sequence. */
  public List<String> events(String orderId) {
    return strings("SELECT type FROM outbox WHERE stream = ? ORDER BY sequence", orderId);
  }

  /** The first column of a query. */
  public List<String> strings(String query, Object... values) {
    return transactions.commit(
        () -> transactions.database.read(new SqlQuery<>(query, row -> row.getString(1)), values));
  }
}
