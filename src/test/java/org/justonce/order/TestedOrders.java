package org.justonce.order;

import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import jakarta.persistence.EntityManager;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.justonce.application.TenantScope;
import org.justonce.application.json.RequestDocument;
import org.justonce.catalogue.Product;
import org.justonce.catalogue.StockLevels;
import org.justonce.catalogue.TestedCatalogue;
import org.justonce.endpoint.TestWebhookQueues;
import org.justonce.it.rig.JsonText;
import org.justonce.messaging.TestedMessaging;
import org.justonce.order.authorization.AuthorizationStore;
import org.justonce.order.job.JournalJobs;
import org.justonce.order.journal.JournalPosting;
import org.justonce.order.journal.JournalQueries;
import org.justonce.order.money.CorrectionService;
import org.justonce.order.money.JournalCatchUp;
import org.justonce.order.money.PaymentMerges;
import org.justonce.order.money.PaymentResolutionService;
import org.justonce.order.money.PaymentReversalService;
import org.justonce.order.money.PaymentSplitService;
import org.justonce.order.money.ReceiptLinker;
import org.justonce.order.money.RefundOutcomeService;
import org.justonce.order.money.RefundService;
import org.justonce.order.money.RefundStore;
import org.justonce.order.money.UnappliedPayments;
import org.justonce.order.query.OrderQueries;
import org.justonce.order.query.PaymentQueries;
import org.justonce.order.reference.OrderReferenceStore;
import org.justonce.order.search.MetadataIndex;
import org.justonce.order.stock.StockLevelQueries;
import org.justonce.order.value.OrderDetails;
import org.justonce.order.value.PlaceOrder;
import org.justonce.order.value.ProviderTenants;
import org.justonce.platform.Database;
import org.justonce.platform.SqlQuery;
import org.justonce.platform.StoredInstant;
import org.justonce.platform.TestDatabase;
import org.justonce.platform.Transactions;

/** The order and refund services on a test database, wired as the container wires them. */
public final class TestedOrders {

  public static final String TENANT = "acme";

  public final Transactions transactions;
  public final TestedCatalogue stock;
  public final StockLevels stockLevels;
  public final OrderService orders;
  public final EarlyPayments earlyPayments;
  public final OrderReferenceStore references;
  public final OrderQueries queries;
  public final CorrectionService corrections;
  public final ReceiptLinker linker;
  public final JournalPosting journalPosting;
  public final JournalCatchUp journalCatchUp;
  public final JournalJobs journalJobs;
  public final JournalQueries journal;
  public final UngatedCommands ungated;
  public final MetadataErasure metadataErasure;
  public final PaymentQueries paymentQueries;
  public final RefundService refunds;
  public final RefundOutcomeService refundOutcomes;
  public final UnappliedPayments unappliedPayments;
  public final PaymentResolutionService resolutions;
  public final PaymentReversalService reversals;

  public final PaymentSplitService splits;
  public final CaptureService captures;
  public final AuthorizationService authorizations;
  public final ReleaseService releases;
  public final DeadlineService deadlines;
  private final TestDatabase testDatabase;

  public TestedOrders(TestDatabase testDatabase) {
    this.testDatabase = testDatabase;
    transactions = new Transactions(testDatabase);
    EntityManager entities = transactions.entityManager;
    Database database = transactions.database;
    stockLevels = new StockLevelQueries(entities);
    stock = new TestedCatalogue(transactions, stockLevels);
    OrderStore store =
        new OrderStore(
            entities,
            new OrderReader(testDatabase.dataSource()),
            new MetadataIndex("email"),
            TestedMessaging.outbox(transactions),
            TestWebhookQueues.webhookSubscribers(),
            database,
            transactions.postponedChanges);
    ProviderTenants tenants =
        new ProviderTenants(
            name -> Optional.of("globex").filter(any -> name.endsWith("of-globex.tenants")));
    PaymentStore payments = new PaymentStore(entities, tenants);
    OrderHistory history = new OrderHistory(entities);
    PaymentReversalStore reversalStore = new PaymentReversalStore(entities, database);
    Reservations reservations = new Reservations(stock.inventory(), store, database);
    RefundStore refundStore =
        transactions.proxyOf(RefundStore.class, new RefundStore(entities, database));
    AuthorizationStore holdStore = new AuthorizationStore(entities, database);
    AuthorizationLifecycle holds =
        new AuthorizationLifecycle(holdStore, store, payments, history, Transactions.noOpEvent());
    ReceiptLocks locks = new ReceiptLocks(store, payments);
    ReceiptBookkeeper bookkeeper =
        new ReceiptBookkeeper(
            store, payments, reversalStore, history, holdStore, holds, Transactions.noOpEvent());
    Allocations allocations = new Allocations(store, payments, bookkeeper, history, holds, tenants);
    Claims claims = new Claims(store, payments, locks, allocations, bookkeeper, history);
    OrderSettlement settlement =
        new OrderSettlement(
            store, payments, allocations, claims, bookkeeper, history, holds, tenants);
    paymentQueries =
        transactions.proxyOf(PaymentQueries.class, new PaymentQueries(payments, database));
    references = new OrderReferenceStore(entities, database);
    OrderPlacement placement =
        new OrderPlacement(
            stock.inventory(),
            stock.turns(),
            references,
            store,
            Duration.ofMinutes(30),
            Duration.ofDays(14),
            Duration.ofDays(90));
    earlyPayments =
        transactions.proxyOf(
            EarlyPayments.class,
            new EarlyPayments(store, payments, locks, allocations, bookkeeper, database));
    orders =
        transactions.proxyOf(
            OrderService.class,
            new OrderService(
                store,
                placement,
                settlement,
                earlyPayments,
                reservations,
                payments,
                new OrderTermination(
                    store,
                    reservations,
                    payments,
                    locks,
                    bookkeeper,
                    holds,
                    history,
                    Transactions.noOpEvent()),
                history,
                Transactions.noOpEvent()));
    queries =
        transactions.proxyOf(
            OrderQueries.class, new OrderQueries(entities, store, payments, database));
    refunds =
        transactions.proxyOf(
            RefundService.class,
            new RefundService(
                store,
                locks,
                bookkeeper,
                refundStore,
                history,
                stock.catalogue(),
                reservations,
                database,
                Transactions.noOpEvent(),
                Transactions.noOpEvent()));
    unappliedPayments =
        transactions.proxyOf(
            UnappliedPayments.class,
            new UnappliedPayments(
                store,
                payments,
                locks,
                claims,
                bookkeeper,
                refundStore,
                Transactions.noOpEvent(),
                tenants));
    resolutions =
        transactions.proxyOf(
            PaymentResolutionService.class,
            new PaymentResolutionService(
                store, orders, payments, locks, allocations, bookkeeper, history, tenants));
    reversals =
        transactions.proxyOf(
            PaymentReversalService.class,
            new PaymentReversalService(
                store, payments, locks, bookkeeper, reversalStore, refundStore, history, database));
    refundOutcomes =
        transactions.proxyOf(
            RefundOutcomeService.class,
            new RefundOutcomeService(
                store,
                payments,
                locks,
                bookkeeper,
                reversalStore,
                reversals,
                refundStore,
                history,
                database));
    metadataErasure =
        transactions.proxyOf(MetadataErasure.class, new MetadataErasure(store, database));
    splits =
        transactions.proxyOf(
            PaymentSplitService.class,
            new PaymentSplitService(store, payments, locks, allocations, bookkeeper));
    captures =
        transactions.proxyOf(
            CaptureService.class,
            new CaptureService(store, holds, payments, Transactions.noOpEvent()));
    authorizations =
        transactions.proxyOf(
            AuthorizationService.class,
            new AuthorizationService(
                store, payments, holdStore, holds, allocations, claims, bookkeeper, tenants));
    releases =
        transactions.proxyOf(
            ReleaseService.class,
            new ReleaseService(store, payments, holdStore, holds, locks, bookkeeper));
    deadlines =
        transactions.proxyOf(
            DeadlineService.class, new DeadlineService(store, placement, payments, history));
    corrections =
        transactions.proxyOf(
            CorrectionService.class,
            new CorrectionService(
                store,
                payments,
                locks,
                allocations,
                new PaymentMerges(store, payments, locks, allocations, claims, bookkeeper, tenants),
                bookkeeper,
                resolutions,
                history));
    linker =
        transactions.proxyOf(
            ReceiptLinker.class, new ReceiptLinker(payments, locks, bookkeeper, database));
    journalPosting =
        transactions.proxyOf(
            JournalPosting.class, new JournalPosting(database, StoredInstant::now));
    journalCatchUp =
        transactions.proxyOf(JournalCatchUp.class, new JournalCatchUp(payments, locks, database));
    journalJobs = new JournalJobs(journalCatchUp, journalPosting);
    journal =
        transactions.proxyOf(JournalQueries.class, new JournalQueries(database, journalPosting));
    ungated =
        transactions.proxyOf(
            UngatedCommands.class,
            new UngatedCommands(
                resolutions, splits, unappliedPayments, refundOutcomes, corrections));
  }

  /** Creates a product that costs 100 minor units of EUR, and returns its SKU. */
  public String createProduct(int available) {
    return createProduct(UUID.randomUUID().toString(), available);
  }

  public String createProduct(String sku, int available) {
    testDatabase.run(entities -> entities.persist(new Product(sku, "EUR", 100, available)));
    return sku;
  }

  /** Places an order, and returns its id. */
  public String placeOrder(String sku, int quantity, boolean partialPayments) {
    return ((PlaceResult.Placed)
            orders.place(TENANT, placeOrderCommand(sku, quantity, null, partialPayments)))
        .order()
        .id();
  }

  /** Places an order from an API request body with single quotes, and returns its id. */
  public String placeOrder(String tenant, String body) {
    PlaceResult result = orders.place(tenant, PlaceOrder.read(new RequestDocument(json(body))));
    return ((PlaceResult.Placed) result).order().id();
  }

  /** Parses JSON in which single quotes stand for double quotes. */
  public static JsonObject json(String text) {
    return JsonText.object(text.replace('\'', '"'));
  }

  public static PlaceOrder placeOrderCommand(
      String sku, int quantity, String reference, boolean partialPayments) {
    return new PlaceOrder(
        "EUR",
        List.of(new PlaceOrder.Line(sku, quantity)),
        new OrderDetails(
            reference, JsonValue.EMPTY_JSON_OBJECT, List.of(), null, partialPayments, null, false));
  }

  /** The order as the API shows it. */
  public JsonObject orderJson(String id) {
    return queries.find(TenantScope.of(TENANT), id).orElseThrow().json();
  }

  public long availableUnits(String sku) {
    return testDatabase.number("SELECT available FROM product WHERE sku = '" + sku + "'");
  }

  /** The types of an order's events, in their sequence. */
  public List<String> eventTypes(String orderId) {
    return queryStrings("SELECT type FROM outbox WHERE stream = ? ORDER BY sequence", orderId);
  }

  /** Runs the query, and returns the first column of each row. */
  public List<String> queryStrings(String query, Object... values) {
    return transactions.commit(
        () -> transactions.database.read(new SqlQuery<>(query, row -> row.getString(1)), values));
  }
}
