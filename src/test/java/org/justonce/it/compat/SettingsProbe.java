package org.justonce.it.compat;

import static org.awaitility.Awaitility.await;
import static org.justonce.it.compat.OrdersClient.json;

import jakarta.json.JsonObject;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.ApiKeys;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.ConsolePages;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.Wire;

/** Probes the effect of each server setting by HTTP, so that releases can be compared. */
record SettingsProbe(Site site) {

  private static final String ORDER_BODY = Api.orderBody("espresso-beans-1kg", 1);
  private static final Pattern SLOW_CALLERS_WARNING =
      Pattern.compile("More than (\\d+) callers send or read slowly");

  /** Returns the observed effect of each given setting that has a probe. */
  Map<String, String> run(Set<String> settings) {
    Map<String, Supplier<String>> probes = new TreeMap<>();
    probes.put("idempotency.header-names", this::retryUnderAnotherHeader);
    probes.put(
        "idempotency.key-required",
        () -> site.acme().post(Api.ORDERS, ORDER_BODY).send().summary());
    probes.put("idempotency.reused-status", this::reuseAKey);
    probes.put("http.max-request-bytes", () -> place(ORDER_BODY + " ".repeat(4096)).summary());
    probes.put("http.version", this::negotiateHttp2);
    probes.put("http.transfer-timeout", this::pauseInARequest);
    probes.put("http.max-slow-callers", this::addSlowCallers);
    probes.put("order.reservation", () -> timeUntilExpiry(ORDER_BODY));
    probes.put("order.payment-term", () -> timeUntilExpiry(invoiceBody(1000)));
    probes.put(
        "order.longest-reservation",
        () ->
            place(orderBodyWith("'expiresAt':'" + Instant.now().plusSeconds(600) + "'")).summary());
    probes.put("order.searchable-metadata", this::searchByCustomer);
    probes.put(
        "time-zone",
        () -> new OrdersClient(site.server()).getAdminJson("/money").getString("timeZone"));
    probes.put("approval.thresholds", () -> markPaid(50_001, 50_000));
    probes.put("approval.daily-limits", () -> markPaid(40_000, 20_001, 20_000));
    probes.put("approval.strict", this::approveAfterAnotherPayment);
    probes.put("payment.providers.short-keys.key-length", this::lengthOfTheProvidersKey);
    probes.put(
        "payment.providers.short-keys.tenants", () -> requestPayment(site.globex()).summary());
    probes.put(
        "gateway.routes.hotel.key-required",
        () -> clientWithRole("gateway").post(UpgradeStubs.BOOKINGS_PATH, "room").send().summary());
    probes.put(
        "gateway.routes.hotel.delivery",
        () ->
            sendWithKey(
                    clientWithRole("gateway")
                        .post(UpgradeStubs.BOOKINGS_PATH, "room")
                        .header("X-Do", "drop"))
                .summary());
    Map<String, String> results = new TreeMap<>();
    probes.forEach(
        (setting, probe) -> {
          if (settings.contains("justonce." + setting)) {
            results.put(setting, probe.get());
          }
        });
    return results;
  }

  static Answer sendWithKey(Call call) {
    return call.key(randomId()).send();
  }

  static String invoiceBody(int totalMinor) {
    return json(
        "{'currency':'EUR','lines':[{'name':'Advice','quantity':1,'unitPriceMinor':%d}]}"
            .formatted(totalMinor));
  }

  private static String randomId() {
    return UUID.randomUUID().toString();
  }

  private static String orderBodyWith(String field) {
    return json("{" + field + ",") + ORDER_BODY.substring(1);
  }

  private Api clientWithRole(String role) {
    String key = randomId();
    ApiKeys.add(site.rows(), key, key, null, role);
    return site.as(key);
  }

  private Answer place(String body) {
    return sendWithKey(site.acme().post(Api.ORDERS, body));
  }

  private String retryUnderAnotherHeader() {
    String key = randomId();
    site.acme().post(Api.ORDERS, ORDER_BODY).key(key).send();
    Answer retry = site.acme().post(Api.ORDERS, ORDER_BODY).header("X-Request-Key", key).send();
    return retry.summary() + (retry.isReplay() ? ", replayed" : "");
  }

  private String reuseAKey() {
    String key = randomId();
    site.acme().post(Api.ORDERS, ORDER_BODY).key(key).send();
    return site.acme().post(Api.ORDERS, invoiceBody(1000)).key(key).send().summary();
  }

  private String timeUntilExpiry(String body) {
    JsonObject order = place(body).json();
    return Duration.between(
            Instant.parse(order.getString("createdAt")),
            Instant.parse(order.getString("expiresAt")))
        .plusSeconds(30)
        .truncatedTo(ChronoUnit.MINUTES)
        .toString();
  }

  private String searchByCustomer() {
    String order = place(orderBodyWith("'metadata':{'customer':'c-17'}")).orderId();
    String page = ConsolePages.of(site, Api.OPERATOR).open("orders.xhtml?metadata=c-17").text();
    return page.contains(order) ? "found" : "not found";
  }

  /** Marks an order of each amount as paid, all as one user, and describes the responses. */
  private String markPaid(int... amountsMinor) {
    Api financeUser = clientWithRole("finance");
    return IntStream.of(amountsMinor)
        .mapToObj(
            amount ->
                new Settlement(
                    "bank", randomId(), place(invoiceBody(amount)).orderId(), amount, "EUR"))
        .map(
            payment ->
                payment.amountMinor() + ": " + sendWithKey(financeUser.markPaid(payment)).summary())
        .collect(Collectors.joining(", "));
  }

  /** Approves a part payment that still fits its order, although the order's balance changed. */
  private String approveAfterAnotherPayment() {
    String order =
        place(json("{'partialPayments':true,") + invoiceBody(100_000).substring(1)).orderId();
    Settlement payment = new Settlement("bank", randomId(), order, 60_000, "EUR");
    Answer request = sendWithKey(clientWithRole("finance").markPaid(payment)).assertStatus(202);
    sendWithKey(site.acme().pay(payment.withReference(randomId()).withAmount(100)))
        .assertStatus(201);
    String path = Schema39Writer.APPROVALS + request.json().getString("id");
    Api approver = clientWithRole("finance");
    String response = sendWithKey(approver.post(path + "/approval")).summary();
    return response + ", " + approver.get(path).send().json().getString("status");
  }

  private String negotiateHttp2() {
    HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_2).build();
    return new Call(
            client, site.server().uri("/health/live"), "GET", HttpRequest.BodyPublishers.noBody())
        .send()
        .response()
        .version()
        .name();
  }

  /** Opens a connection, and sends an order without the end of its body. */
  private Wire beginAnOrder() {
    return Wire.to(site.server())
        .send(
            """
            POST %s HTTP/1.1
            Host: localhost
            Authorization: Bearer %s
            Idempotency-Key: %s
            Content-Type: application/json
            Content-Length: 100

            {"""
                .formatted(Api.ORDERS, Api.ACME, randomId()));
  }

  /** Without the setting, the server waits for a minute. */
  private String pauseInARequest() {
    long startNanos = System.nanoTime();
    try (Wire caller = beginAnOrder()) {
      caller.answer();
    }
    return Duration.ofNanos(System.nanoTime() - startNanos).compareTo(Duration.ofSeconds(50)) < 0
        ? "disconnected early"
        : "disconnected after a minute";
  }

  /** Adds slow callers until the node disconnects some, and returns the limit that it logs. */
  private String addSlowCallers() {
    List<Wire> callers = new ArrayList<>();
    try {
      return await("the limit of slow callers")
          .until(
              () -> {
                callers.add(beginAnOrder());
                return SLOW_CALLERS_WARNING.matcher(site.server().log()).results().findFirst();
              },
              Optional::isPresent)
          .map(warning -> "disconnects above " + warning.group(1))
          .orElseThrow();
    } finally {
      callers.forEach(Wire::close);
    }
  }

  private static Answer requestPayment(Api shop) {
    return sendWithKey(
        shop.requestPayment(
            sendWithKey(shop.post(Api.ORDERS, ORDER_BODY)).orderId(), "short-keys"));
  }

  /** The stub provider's payment id is "pay-" plus the idempotency key that it received. */
  private String lengthOfTheProvidersKey() {
    String payment = requestPayment(site.acme()).json().getString("providerPaymentId");
    return String.valueOf(payment.length() - "pay-".length());
  }
}
