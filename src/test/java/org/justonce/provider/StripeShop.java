package org.justonce.provider;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.justonce.order.TestedOrders.TENANT;

import com.stripe.net.Webhook;
import jakarta.json.JsonObject;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.sql.DataSource;
import org.justonce.admin.AuditLog;
import org.justonce.messaging.TestedMessaging;
import org.justonce.order.Refund;
import org.justonce.order.RefundResult;
import org.justonce.order.TestedOrders;
import org.justonce.order.value.Arrival;
import org.justonce.order.value.AskRefund;
import org.justonce.platform.StoredInstant;
import org.justonce.platform.Transactions;
import org.justonce.platform.VirtualClock;
import org.justonce.stripe.StripeApi;
import org.justonce.stripe.StripeLedger;

/** The real services and the stand-in for Stripe under a virtual clock, without a server. */
final class StripeShop implements AutoCloseable {

  static final int TOTAL = 1300;

  private static final String NAME = "stripe";
  private static final String SECRET = "whsec_of-the-tests";
  private static final String PREFIX = "justonce.payment.providers.stripe.";

  /** Each after those to which it refers. */
  private static final List<String> TABLES =
      List.of(
          "customer_order",
          "order_line",
          "order_history",
          "order_note",
          "payment",
          "payment_attempt",
          "payment_request",
          "refund",
          "money_back",
          "pending_refund",
          "inbox",
          "outbox",
          "provider_event",
          "provider_account");

  final VirtualClock clock;
  final TestedOrders books;
  final PaymentProviders providers = new PaymentProviders();
  final ProviderAccounts accounts;
  final Reconciliation reconciliation;
  final OperatorInquiries operator;
  StripeLedger stripe;
  StripeApi api;

  private final PaymentRequestService requests;
  private final PaymentDeliveries deliveries;
  private final RefundSender sender;
  private final String sku;

  StripeShop(DataSource empty) {
    clock = new VirtualClock(empty);
    books = new TestedOrders(clock.database);
    Transactions container = books.transactions;
    PaymentRequestStore store =
        new PaymentRequestStore(container.entityManager, container.database);
    PaymentRequests attempts =
        container.managed(PaymentRequests.class, new PaymentRequests(store, books.orders));
    PaymentPages pages =
        container.managed(
            PaymentPages.class, new PaymentPages(store, books.orders, container.database));
    ProviderEventCounts uncounted =
        new ProviderEventCounts() {
          @Override
          void count(String provider, ProviderEvents.Reason reason, String type) {}
        };
    accounts = container.managed(ProviderAccounts.class, new ProviderAccounts(container.database));
    deliveries =
        container.managed(
            PaymentDeliveries.class,
            new PaymentDeliveries(
                TestedMessaging.inbox(container),
                books.orders,
                books.unapplied,
                pages,
                accounts,
                books.moneyBack,
                attempts,
                new ProviderEvents(container.entityManager, container.database, uncounted)));
    ProviderChecks checks = new ProviderChecks(deliveries, pages);
    requests = new PaymentRequestService(attempts, accounts);
    sender = new RefundSender(providers, checks, books.answers);
    reconciliation = new Reconciliation(accounts, pages, checks, deliveries, books.answers);
    operator =
        new OperatorInquiries(
            providers, checks, pages, books.queries, books.answers, new AuditLog());
    sku = books.product(Integer.MAX_VALUE / 2);
    TABLES.forEach(
        table ->
            clock.database.execute(
                "CREATE TABLE dump_%1$s AS SELECT * FROM %1$s WITH NO DATA".formatted(table)));
  }

  /** Empty books, and a new account at Stripe. */
  void reset() {
    clock.reset();
    empty();
    stripe = new StripeLedger(StoredInstant::now);
    api = new StripeApi(stripe);
    Map<String, String> settings =
        Map.of(
            PREFIX + "type",
            NAME,
            PREFIX + "url",
            "http://127.0.0.1:1",
            PREFIX + "api-key",
            StripeApi.API_KEY,
            PREFIX + "webhook-secrets",
            SECRET);
    providers.configure(
        List.of(new StripeProtocol(new StandInHttp(() -> api))),
        settings.keySet(),
        name -> Optional.ofNullable(settings.get(name)));
    work();
  }

  private void empty() {
    for (int i = TABLES.size() - 1; i >= 0; i--) {
      clock.database.execute("DELETE FROM " + TABLES.get(i));
    }
  }

  void dump() {
    for (String table : TABLES) {
      clock.database.execute("DELETE FROM dump_" + table);
      clock.database.execute("INSERT INTO dump_%1$s SELECT * FROM %1$s".formatted(table));
    }
  }

  void restore() {
    empty();
    TABLES.forEach(
        table ->
            clock.database.execute("INSERT INTO %1$s SELECT * FROM dump_%1$s".formatted(table)));
  }

  PaymentProvider provider() {
    return providers.find(NAME).orElseThrow();
  }

  /** The id of a new order of {@link #TOTAL} that takes partial payments. */
  String place() {
    return books.place(sku, TOTAL / 100, true);
  }

  /** The id of the order's session; empty when the order takes no payment request. */
  Optional<String> open(String order) {
    return requests.open(
                TENANT,
                order,
                provider(),
                new RequestPayment(NAME, "https://shop.example/", null, null))
            instanceof PaymentRequestState.Opened opened
        ? Optional.of(opened.payment().id())
        : Optional.empty();
  }

  RefundResult refund(String order, long amountMinor, String reference, String key) {
    return books.refunds.ask(
        TENANT,
        order,
        new AskRefund(amountMinor, null, reference, List.of(), null, key),
        Arrival.byApi());
  }

  /** As the API lists them. */
  List<JsonObject> refunds(String order) {
    return books.refunds.ofOrder(TENANT, order).orElseThrow().stream().map(Refund::json).toList();
  }

  void deliver(JsonObject event) {
    try {
      String signature =
          Webhook.Signature.generateSignatureHeader(
              event.toString(), SECRET, Instant.now().getEpochSecond());
      if (providers.callback(NAME, name -> List.of(signature), event.toString().getBytes(UTF_8))
          instanceof Callback.Genuine genuine) {
        deliveries.receiveCallback(NAME, genuine.from(NAME));
      }
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  void deliverAll() {
    stripe.takeWebhooks().forEach(this::deliver);
  }

  /** One run of each background job, the expiry first, which is the worst order. */
  void work() {
    api.catchUp();
    books.queries.overdue(null, 100).forEach(order -> books.orders.expire(order.orderId()));
    books.answers.claim(Duration.ofMinutes(1), 100).forEach(sender::send);
    reconciliation.run(provider());
  }

  /** Lets time pass, with a run of the background jobs after each step. */
  void pass(int steps, Duration each) {
    for (int i = 0; i < steps; i++) {
      clock.advance(each);
      work();
    }
  }

  void passMinutes(int minutes) {
    pass(minutes, Duration.ofMinutes(1));
  }

  /** The reasons of the provider events that were kept for an operator. */
  List<String> kept() {
    return books.strings("SELECT reason FROM provider_event");
  }

  @Override
  public void close() {
    clock.close();
  }
}
