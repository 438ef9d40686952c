package org.justonce.provider.reconcile;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.justonce.order.TestedOrders.TENANT;

import com.stripe.net.Webhook;
import jakarta.json.JsonObject;
import java.security.GeneralSecurityException;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.justonce.business.TenantScope;
import org.justonce.fixture.Transactions;
import org.justonce.fixture.VirtualClock;
import org.justonce.messaging.TestedMessaging;
import org.justonce.node.LoopbackListeners;
import org.justonce.node.json.RequestDocument;
import org.justonce.order.ChangeResult;
import org.justonce.order.PlaceResult;
import org.justonce.order.TestedOrders;
import org.justonce.order.UngatedCommands;
import org.justonce.order.command.CapturePayment;
import org.justonce.order.command.PlaceOrder;
import org.justonce.outbound.OutboundRequest;
import org.justonce.payment.Arrival;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.hold.AuthorizationStore;
import org.justonce.platform.Database;
import org.justonce.provider.PaymentProviders;
import org.justonce.provider.ProviderAccountStore;
import org.justonce.provider.ProviderEventCounts;
import org.justonce.provider.ProviderEventStore;
import org.justonce.provider.ProviderHttp;
import org.justonce.provider.StandInHttp;
import org.justonce.provider.WebhookResult;
import org.justonce.provider.checkout.CheckoutSessionStore;
import org.justonce.provider.checkout.PaymentRequestService;
import org.justonce.provider.checkout.PaymentRequestState;
import org.justonce.provider.checkout.PaymentRequestStore;
import org.justonce.provider.checkout.PaymentRequests;
import org.justonce.provider.checkout.RequestPayment;
import org.justonce.provider.generic.GenericAccount;
import org.justonce.provider.generic.GenericProtocol;
import org.justonce.provider.inbound.AuthorizationEvents;
import org.justonce.provider.inbound.EarlyHolds;
import org.justonce.provider.inbound.PaymentDeliveries;
import org.justonce.provider.inbound.ProviderEventReceiver;
import org.justonce.provider.inbound.SharedAccounts;
import org.justonce.provider.stripe.StripeProtocol;
import org.justonce.recovery.Recoveries;
import org.justonce.recovery.Recovery;
import org.justonce.refund.RefundKey;
import org.justonce.refund.RefundOrder;
import org.justonce.refund.RefundResult;
import org.justonce.sql.StoredInstant;
import org.justonce.stripe.StripeApi;
import org.justonce.stripe.StripeLedger;

/** The real services and fake payment providers under a virtual clock, without a server. */
public final class TestedShop implements AutoCloseable {

  public static final int ORDER_TOTAL = 1300; // euro cents

  public static final String SKU = "tested-shop";

  private static final String STRIPE = "stripe";
  private static final String SECRET = "whsec_of-the-tests";
  private static final String SETTING_PREFIX = "justonce.payment.providers.";

  /** The tables in dependency order: each follows the tables that it references. */
  private static final List<String> TABLES =
      List.of(
          "customer_order",
          "order_line",
          "order_reference",
          "order_history",
          "order_note",
          "payment",
          "payment_attempt",
          "payment_authorization",
          "payment_request",
          "refund",
          "money_back",
          "reversal_share",
          "pending_refund",
          "inbox",
          "outbox",
          "provider_event",
          "provider_account",
          "work_item",
          "approval",
          "approval_plan",
          "refund_key",
          "audit_entry",
          "daily_stake",
          "journal_entry",
          "journal_head",
          "journal_day",
          "journal_total");

  public final VirtualClock clock;
  public final TestedOrders services;
  public final PaymentProviders providers = new PaymentProviders();
  public final ProviderAccountStore accounts;
  final WorkItemStore workItems;
  final Reconciliation reconciliation;
  public final OnDemandLookups onDemandLookups;
  public StripeLedger stripe;
  public StripeApi stripeApi;

  /** The fake providers that use Justonce's own (generic) HTTP protocol, by provider name. */
  public final Map<String, GenericAccount> genericAccounts = new TreeMap<>();

  /** The restores since the last reset, as the nodes would record them. */
  public final List<Recovery> recoveries = new ArrayList<>();

  private Instant backedUpAt;
  private BiConsumer<OutboundRequest, StripeApi.Response> callListener;

  private final PaymentRequestService paymentRequestService;
  private final PaymentDeliveries deliveries;
  private final ProviderEventReceiver eventReceiver;
  private final EarlyHolds earlyHolds;

  public TestedShop(DataSource migratedDatabase) {
    clock = new VirtualClock(migratedDatabase);
    services = new TestedOrders(clock.database);
    Transactions container = services.transactions;
    PaymentRequestStore store =
        new PaymentRequestStore(container.entityManager, container.database);
    PaymentRequests paymentRequests =
        container.proxyOf(PaymentRequests.class, new PaymentRequests(store, services.orders));
    CheckoutSessionStore checkoutStore =
        container.proxyOf(
            CheckoutSessionStore.class,
            new CheckoutSessionStore(store, services.orders, container.database));
    ProviderEventCounts noOpCounts =
        new ProviderEventCounts() {
          @Override
          public void count(String provider, ProviderEventStore.Reason reason, String type) {}
        };
    accounts =
        container.proxyOf(ProviderAccountStore.class, new ProviderAccountStore(container.database));
    AuthorizationEvents authorizationEvents =
        new AuthorizationEvents(
            services.authorizations, checkoutStore, providers, container.database);
    earlyHolds =
        container.proxyOf(
            EarlyHolds.class, new EarlyHolds(authorizationEvents, container.database));
    deliveries =
        container.proxyOf(
            PaymentDeliveries.class,
            new PaymentDeliveries(
                TestedMessaging.inbox(container),
                services.orders,
                services.unappliedPayments,
                checkoutStore,
                new SharedAccounts(
                    providers,
                    accounts,
                    new AuthorizationStore(container.entityManager, container.database),
                    services.reversalStore,
                    services.unappliedPayments,
                    container.database),
                providers,
                services.reversals,
                paymentRequests,
                authorizationEvents,
                new ProviderEventStore(container.entityManager, container.database, noOpCounts)));
    eventReceiver = new ProviderEventReceiver(providers, deliveries);
    PaymentReconciler paymentReconciler = new PaymentReconciler(eventReceiver, checkoutStore);
    Recoveries storedRecoveries =
        container.proxyOf(Recoveries.class, new Recoveries(container.database));
    HoldProcessor holdProcessor =
        new HoldProcessor(services.captures, services.releases, eventReceiver, storedRecoveries);
    paymentRequestService = new PaymentRequestService(paymentRequests, accounts);
    workItems = container.proxyOf(WorkItemStore.class, new WorkItemStore(container.database));
    reconciliation =
        new Reconciliation(
            providers,
            accounts,
            container.proxyOf(DueWork.class, new DueWork(workItems, accounts, container.database)),
            workItems,
            paymentReconciler,
            eventReceiver,
            new RefundSender(paymentReconciler, services.refundOutcomes, storedRecoveries),
            holdProcessor);
    onDemandLookups =
        new OnDemandLookups(
            providers,
            paymentReconciler,
            checkoutStore,
            services.paymentQueries,
            services.refundOutcomes,
            holdProcessor,
            reconciliation);
    // Derived order ids depend on both, and a seeded run must be repeatable.
    services.createProduct(SKU, Integer.MAX_VALUE / 2);
    clock.database.execute("UPDATE order_id_seed SET seed = 'tested shop'");
    container.commit(services.references::seed);
    TABLES.forEach(
        table ->
            clock.database.execute(
                "CREATE TABLE dump_%1$s AS SELECT * FROM %1$s WITH NO DATA".formatted(table)));
    clock.database.execute("CREATE TABLE dump_marks (id VARCHAR(36), journaled_as VARCHAR(400))");
  }

  /** Empties the database, and creates a new Stripe account. */
  void reset() {
    reset(List.of(STRIPE));
  }

  /**
   * Empties the database, and creates provider accounts. Names that begin with {@code stripe} share
   * one account. The others are generic providers, with lookups unless the name is {@code plain}.
   */
  public void reset(List<String> providerNames) {
    reset(providerNames, Map.of());
  }

  /** Resets with additional provider settings, such as {@code stripe.account}. */
  void reset(List<String> providerNames, Map<String, String> extraSettings) {
    clock.reset();
    deleteAllRows();
    clock.database.execute("INSERT INTO journal_head VALUES (0, 1)");
    recoveries.clear();
    clock.database.execute("DELETE FROM recovery");
    stripe = new StripeLedger(StoredInstant::now);
    stripeApi = new StripeApi(stripe);
    genericAccounts.clear();
    callListener = (request, response) -> {};
    restart(providerNames, extraSettings);
    runJobs();
  }

  /** Reloads the settings, and keeps the database and the providers' accounts. */
  void restart(List<String> providerNames, Map<String, String> extraSettings) {
    Map<String, String> settings = new TreeMap<>();
    for (String name : providerNames) {
      settings.put(SETTING_PREFIX + name + ".url", "http://127.0.0.1:1");
      if (name.startsWith(STRIPE)) {
        settings.put(SETTING_PREFIX + name + ".type", STRIPE);
        settings.put(SETTING_PREFIX + name + ".api-key", StripeApi.API_KEY);
        settings.put(SETTING_PREFIX + name + ".webhook-secrets", SECRET);
      } else {
        settings.put(SETTING_PREFIX + name + ".lookups", String.valueOf(!name.equals("plain")));
        genericAccounts.computeIfAbsent(name, GenericAccount::new);
      }
    }
    extraSettings.forEach((name, value) -> settings.put(SETTING_PREFIX + name, value));
    ProviderHttp http = new StandInHttp(this::serve);
    providers.configure(
        List.of(
            new StripeProtocol(http, accounts), new GenericProtocol(new LoopbackListeners(), http)),
        settings.keySet(),
        name -> Optional.ofNullable(settings.get(name)));
  }

  private StripeApi.Response serve(String provider, OutboundRequest request) {
    Map<String, String> headers = request.headers();
    StripeApi.Response response =
        genericAccounts.containsKey(provider)
            ? genericAccounts
                .get(provider)
                .serve(
                    request.method(),
                    request.uri().getPath(),
                    headers.get("Idempotency-Key"),
                    request.body())
            : stripeApi.serve(request.method(), request.uri(), headers::get, request.body());
    callListener.accept(request, response);
    return response;
  }

  /** Passes each provider call to the listener, until the next reset. */
  public void onProviderCall(BiConsumer<OutboundRequest, StripeApi.Response> listener) {
    callListener = listener;
  }

  private void deleteAllRows() {
    for (int i = TABLES.size() - 1; i >= 0; i--) {
      clock.database.execute("DELETE FROM " + TABLES.get(i));
    }
  }

  public void backUpDatabase() {
    backedUpAt = databaseTime();
    for (String table : TABLES) {
      clock.database.execute("DELETE FROM dump_" + table);
      clock.database.execute("INSERT INTO dump_%1$s SELECT * FROM %1$s".formatted(table));
    }
  }

  private Instant databaseTime() {
    Database database = services.transactions.database;
    return services.transactions.commit(
        () ->
            database
                .read("VALUES (" + database.now() + ")", row -> row.getTimestamp(1).toInstant())
                .get(0));
  }

  /** Removes the journal, as if release 1.1.0 had written all money and was upgraded just now. */
  public void upgradeFromReleaseWithoutJournal() {
    Stream.of(
            "DELETE FROM journal_entry",
            "DELETE FROM journal_day",
            "DELETE FROM journal_total",
            "UPDATE journal_head SET last_number = 0, is_backfilled = 0",
            "UPDATE payment SET journaled_as = NULL",
            "UPDATE money_back SET journaled_as = NULL")
        .forEach(clock.database::execute);
  }

  /** Does the work as a node of release 1.1.0, which writes neither entries nor marks. */
  public void runWithoutJournal(Runnable work) {
    services.journalJobs.post();
    backUpMarks();
    work.run();
    clock.database.execute("DELETE FROM journal_entry WHERE entry_number IS NULL");
    for (String table : List.of("payment", "money_back")) {
      clock.database.execute(
          "UPDATE %1$s SET journaled_as = (SELECT m.journaled_as FROM dump_marks m WHERE m.id = %1$s.id)"
              .formatted(table));
    }
  }

  private void backUpMarks() {
    clock.database.execute("DELETE FROM dump_marks");
    clock.database.execute(
        "INSERT INTO dump_marks SELECT id, journaled_as FROM payment UNION ALL SELECT id, journaled_as FROM money_back");
  }

  public void restoreDatabase() {
    Instant now = databaseTime();
    recoveries.add(
        new Recovery("restore", Recovery.Cause.RESTORE, backedUpAt, now, now, null, null));
    services.transactions.commit(
        () ->
            services.transactions.database.execute(
                "INSERT INTO recovery (id, cause, complete_until, noticed_at, hold_until) VALUES (?, 'RESTORE', ?, ?, ?)",
                "restore-" + recoveries.size(),
                Timestamp.from(backedUpAt),
                Timestamp.from(now),
                Timestamp.from(backedUpAt)));
    deleteAllRows();
    TABLES.forEach(
        table ->
            clock.database.execute("INSERT INTO %1$s SELECT * FROM dump_%1$s".formatted(table)));
  }

  /** The id of a new order of {@link #ORDER_TOTAL} that allows partial payments. */
  String placeOrder() {
    return placeOrder(true);
  }

  public String placeOrder(boolean partialPayments) {
    return services.placeOrder(SKU, ORDER_TOTAL / 100, partialPayments);
  }

  /** The id of a new order of {@link #ORDER_TOTAL} that is captured manually. */
  public String placeManualCaptureOrder() {
    return services.placeOrder(
        TENANT,
        "{'currency':'EUR','capture':'manual','lines':[{'sku':'%s','quantity':13}]}"
            .formatted(SKU));
  }

  /** The id of a new invoice of {@link #ORDER_TOTAL} that allows partial payments. */
  public String placeInvoice(Duration dueIn) {
    return services.placeOrder(
        TENANT,
        "{'currency':'EUR','partialPayments':true,'dueAt':'%s','lines':[{'name':'Advice','quantity':1,'unitPriceMinor':1300}]}"
            .formatted(StoredInstant.now().plus(dueIn)));
  }

  /** Places an order from an API request body with single quotes, also if it exists already. */
  public PlaceResult place(String body) {
    return services.orders.placeWithPostponedWrites(
        TENANT, PlaceOrder.read(new RequestDocument(TestedOrders.json(body))));
  }

  /** Requests a capture, of the full hold when the amount is null. */
  public ChangeResult capture(String order, Long amountMinor) {
    return services.captures.capture(
        TenantScope.of(TENANT), order, new CapturePayment(amountMinor), Arrival.byApi());
  }

  public ChangeResult cancel(String order) {
    return services.orders.cancel(TenantScope.of(TENANT), order, Arrival.byApi());
  }

  /** Opens a payment page at Stripe, and returns its id; empty if the request is rejected. */
  Optional<String> openPaymentPage(String order) {
    return openPaymentPage(order, STRIPE);
  }

  public Optional<String> openPaymentPage(String order, String provider) {
    return requestPayment(order, new RequestPayment(provider, "https://shop.example/", null, null));
  }

  Optional<String> requestPayment(String order, RequestPayment command) {
    return paymentRequestService.open(
                TENANT, order, providers.find(command.provider()).orElseThrow(), command)
            instanceof PaymentRequestState.Opened opened
        ? Optional.of(opened.payment().id())
        : Optional.empty();
  }

  /** Requests a refund as the shop, under a new key if it has neither reference nor key. */
  public RefundResult refund(String order, long amountMinor, String reference, String key) {
    RefundKey ofKeyless = reference == null ? UngatedCommands.newKey() : null;
    return services.refunds.request(
        TenantScope.of(TENANT),
        order,
        new RefundOrder(
            amountMinor,
            null,
            reference,
            List.of(),
            null,
            key == null ? ofKeyless : new RefundKey(TENANT, key)),
        Arrival.byApi());
  }

  /** The order's refunds as the API lists them. */
  List<JsonObject> refunds(String order) {
    return services.refunds.ofOrder(TenantScope.of(TENANT), order).orElseThrow().stream()
        .map(refund -> refund.view().json())
        .toList();
  }

  void deliver(JsonObject event) {
    deliver(STRIPE, event);
  }

  public void deliver(String provider, GenericAccount.Event event) {
    eventReceiver.receiveWebhook(
        provider, new WebhookResult.Verified(event.id(), event.body().toString(), true));
  }

  /** Signs a Stripe event, and delivers it as a webhook. */
  public void deliver(String provider, JsonObject event) {
    try {
      String signature =
          Webhook.Signature.generateSignatureHeader(
              event.toString(), SECRET, Instant.now().getEpochSecond());
      if (providers.callback(provider, name -> List.of(signature), event.toString().getBytes(UTF_8))
          instanceof WebhookResult.Verified verified) {
        eventReceiver.receiveWebhook(provider, verified);
      }
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Does what precedes the discarding of a dead letter; returns the money for the audit log. */
  public Optional<PaymentFact> discard(String messageId, String text) {
    return services.transactions.commit(() -> deliveries.keepDiscarded(messageId, text));
  }

  public void deliverWebhooks() {
    stripe.takeWebhooks().forEach(this::deliver);
    genericAccounts.forEach(
        (name, account) -> account.takeWebhooks().forEach(event -> deliver(name, event)));
  }

  /** Runs each background job once. Expiry runs before the lookups, which is the worst case. */
  void runJobs() {
    stripeApi.processDueWork();
    genericAccounts.values().forEach(GenericAccount::expireHolds);
    services.earlyPayments.findOrders().forEach(services.earlyPayments::applyTo);
    earlyHolds.find().forEach(earlyHolds::apply);
    services
        .queries
        .findPastDue(null, 100)
        .forEach(order -> services.deadlines.announceOverdue(order.orderId()));
    services
        .queries
        .findPastExpiry(null, 100)
        .forEach(order -> services.orders.expire(order.orderId()));
    providers.all().forEach(provider -> runJobs(provider.name()));
    runJobs(DueWork.MANUAL_LANE);
  }

  /** Processes the due items of a lane (one provider's work queue) on the calling thread. */
  private void runJobs(String lane) {
    for (long due = reconciliation.enqueueDue(lane).due(); due > 0; due--) {
      reconciliation.claim(lane, true).ifPresent(reconciliation::attempt);
    }
  }

  /** Lets time pass, with a run of the background jobs after each step. */
  public void advanceTime(int steps, Duration stepLength) {
    for (int i = 0; i < steps; i++) {
      clock.advance(stepLength);
      runJobs();
    }
  }

  void advanceMinutes(int minutes) {
    advanceTime(minutes, Duration.ofMinutes(1));
  }

  /** The reason codes of the provider events that were stored for an operator to review. */
  List<String> providerEventReasons() {
    return services.queryStrings("SELECT reason FROM provider_event");
  }

  @Override
  public void close() {
    clock.close();
  }
}
