package org.justonce.order;

import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import jakarta.persistence.EntityManager;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.justonce.accounting.journal.JournalJobs;
import org.justonce.accounting.journal.JournalPosting;
import org.justonce.accounting.journal.JournalQueries;
import org.justonce.business.TenantScope;
import org.justonce.catalogue.Product;
import org.justonce.catalogue.StockLevels;
import org.justonce.catalogue.TestedCatalogue;
import org.justonce.correction.CorrectionService;
import org.justonce.correction.PaymentMerges;
import org.justonce.correction.PaymentResolutionService;
import org.justonce.correction.PaymentSplitService;
import org.justonce.correction.RecordedPayments;
import org.justonce.dialect.SqlQuery;
import org.justonce.endpoint.TestWebhookQueues;
import org.justonce.fixture.JsonText;
import org.justonce.fixture.TestDatabase;
import org.justonce.fixture.Transactions;
import org.justonce.messaging.TestedMessaging;
import org.justonce.node.json.RequestDocument;
import org.justonce.order.command.OrderDetails;
import org.justonce.order.command.PlaceOrder;
import org.justonce.order.erasure.MetadataErasure;
import org.justonce.order.query.OrderQueries;
import org.justonce.order.query.PaymentQueries;
import org.justonce.order.reference.OrderReferenceStore;
import org.justonce.order.search.MetadataIndex;
import org.justonce.order.stock.StockLevelQueries;
import org.justonce.payment.ProviderTenants;
import org.justonce.payment.hold.AuthorizationStore;
import org.justonce.payment.receipt.PaymentStore;
import org.justonce.payment.receipt.ReceiptStore;
import org.justonce.payment.reversal.PaymentReversalStore;
import org.justonce.platform.Database;
import org.justonce.refund.RefundStore;
import org.justonce.refund.booking.PaymentReversalService;
import org.justonce.refund.booking.RecordedRefunds;
import org.justonce.refund.booking.RefundOutcomeService;
import org.justonce.refund.booking.RefundResults;
import org.justonce.refund.request.RefundService;
import org.justonce.refund.request.UnappliedRefundService;
import org.justonce.sql.StoredInstant;
import org.justonce.upgrade.JournalCatchUp;
import org.justonce.upgrade.ReceiptLinker;
import org.justonce.upgrade.UpgradeJobs;

/** The order and refund services on a test database, wired as the container wires them. */
public final class TestedOrders {

  public static final String TENANT = "acme";
  public static final String SEARCHABLE_KEYS = "email,name,company";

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
  public final UpgradeJobs upgradeJobs;
  public final PaymentReversalStore reversalStore;
  public final JournalQueries journal;
  public final UngatedCommands ungated;
  public final MetadataErasure metadataErasure;
  public final PaymentQueries paymentQueries;
  public final RefundService refunds;
  public final RefundOutcomeService refundOutcomes;
  public final RecordedRefunds recordedRefunds;
  public final RecordedPayments recordedPayments;
  public final UnappliedPayments unappliedPayments;
  public final UnappliedRefundService unappliedRefunds;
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

    ProviderTenants tenants =
        new ProviderTenants(
            name -> Optional.of("globex").filter(any -> name.endsWith("of-globex.tenants")));
    PaymentStore payments = new PaymentStore(entities, new Database(entities), tenants);
    OrderStore store =
        new OrderStore(
            entities,
            new OrderReader(testDatabase.dataSource()),
            payments,
            new MetadataIndex(SEARCHABLE_KEYS),
            TestedMessaging.outbox(transactions),
            TestWebhookQueues.webhookSubscribers(),
            database,
            transactions.postponedChanges);
    OrderHistory history = new OrderHistory(entities);
    reversalStore = new PaymentReversalStore(entities, database);
    Reservations reservations = new Reservations(stock.inventory(), store, database);
    RefundStore refundStore = new RefundStore(entities, database);
    AuthorizationStore holdStore = new AuthorizationStore(entities, database);
    AuthorizationLifecycle holds =
        new AuthorizationLifecycle(holdStore, store, payments, history, Transactions.noOpEvent());
    ReceiptStore receipts = new ReceiptStore(payments, reversalStore, database);
    ReceiptLocks locks = new ReceiptLocks(store, receipts);
    ReceiptBookkeeper bookkeeper =
        new ReceiptBookkeeper(
            store, receipts, reversalStore, history, holdStore, holds, Transactions.noOpEvent());
    Allocations allocations = new Allocations(store, bookkeeper, history, holds, tenants);
    UnconfirmedPayments unconfirmed =
        new UnconfirmedPayments(payments, receipts, locks, allocations, bookkeeper);
    UnappliedPayments unapplied =
        new UnappliedPayments(
            store, payments, receipts, locks, unconfirmed, bookkeeper, history, tenants);
    OrderSettlement settlement =
        new OrderSettlement(
            store, payments, locks, allocations, bookkeeper, holds, unapplied, history, tenants);
    paymentQueries =
        transactions.proxyOf(
            PaymentQueries.class, new PaymentQueries(payments, receipts, database));
    references = new OrderReferenceStore(database);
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
            new EarlyPayments(store, locks, allocations, bookkeeper, database));
    orders =
        transactions.proxyOf(
            OrderService.class,
            new OrderService(
                store,
                placement,
                settlement,
                earlyPayments,
                reservations,
                unapplied,
                new OrderTermination(
                    store,
                    reservations,
                    locks,
                    bookkeeper,
                    holds,
                    history,
                    Transactions.noOpEvent()),
                history,
                Transactions.noOpEvent()));
    queries =
        transactions.proxyOf(
            OrderQueries.class, new OrderQueries(entities, store, payments, receipts, database));
    refunds =
        transactions.proxyOf(
            RefundService.class,
            new RefundService(
                store,
                locks,
                receipts,
                bookkeeper,
                refundStore,
                history,
                stock.catalogue(),
                reservations,
                database,
                Transactions.noOpEvent(),
                Transactions.noOpEvent()));
    unappliedPayments = unapplied;
    unappliedRefunds =
        new UnappliedRefundService(store, payments, locks, refundStore, Transactions.noOpEvent());
    resolutions =
        new PaymentResolutionService(
            store, orders, payments, locks, allocations, bookkeeper, history, tenants);
    reversals =
        new PaymentReversalService(
            store, payments, locks, bookkeeper, reversalStore, refundStore, history, database);
    RefundResults results =
        new RefundResults(store, locks, bookkeeper, reversalStore, refundStore, history, database);
    recordedRefunds =
        new RecordedRefunds(
            store,
            payments,
            receipts,
            locks,
            bookkeeper,
            reversalStore,
            refundStore,
            results,
            tenants);
    recordedPayments = new RecordedPayments(store, payments, receipts, locks, bookkeeper, tenants);
    refundOutcomes =
        transactions.proxyOf(
            RefundOutcomeService.class,
            new RefundOutcomeService(
                store, receipts, reversalStore, refundStore, results, database));
    metadataErasure =
        transactions.proxyOf(MetadataErasure.class, new MetadataErasure(store, database));
    splits = new PaymentSplitService(store, payments, locks, allocations, bookkeeper);
    captures =
        transactions.proxyOf(
            CaptureService.class, new CaptureService(store, holds, Transactions.noOpEvent()));
    authorizations =
        new AuthorizationService(store, locks, holdStore, holds, allocations, bookkeeper, tenants);
    releases =
        transactions.proxyOf(
            ReleaseService.class, new ReleaseService(store, holdStore, holds, locks, bookkeeper));
    deadlines =
        transactions.proxyOf(DeadlineService.class, new DeadlineService(store, placement, history));
    corrections =
        new CorrectionService(
            store,
            payments,
            receipts,
            locks,
            allocations,
            new PaymentMerges(store, payments, locks, allocations, bookkeeper, tenants),
            bookkeeper,
            resolutions,
            history);
    linker =
        transactions.proxyOf(ReceiptLinker.class, new ReceiptLinker(locks, bookkeeper, database));
    journalPosting =
        transactions.proxyOf(
            JournalPosting.class, new JournalPosting(database, StoredInstant::now));
    journalCatchUp =
        transactions.proxyOf(JournalCatchUp.class, new JournalCatchUp(receipts, locks, database));
    journalJobs = new JournalJobs(journalPosting);
    upgradeJobs = new UpgradeJobs(journalCatchUp, journalPosting, journalJobs);
    journal =
        transactions.proxyOf(JournalQueries.class, new JournalQueries(database, journalPosting));
    ungated =
        transactions.proxyOf(
            UngatedCommands.class,
            new UngatedCommands(
                resolutions, splits, unappliedRefunds, recordedRefunds, corrections));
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

  /** An order that is not stored yet, for one unit of a product that costs 100. */
  public static Order newOrder(String id, String sku) {
    return new Order(
        id,
        TENANT,
        "EUR",
        List.of(new OrderLine(1, sku, 1, 100)),
        OrderDetails.NONE,
        Instant.EPOCH,
        Instant.EPOCH);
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
