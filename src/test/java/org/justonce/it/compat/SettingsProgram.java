package org.justonce.it.compat;

import static org.justonce.it.compat.NamedOrders.json;

import jakarta.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.ApiKeys;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.ConsolePages;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;

/** Makes the requests by which a shop sees the effects of its settings. */
record SettingsProgram(Site site) {

  private static final String BEANS = Api.orderBody("espresso-beans-1kg", 1);

  /** The results of those settings that are among the given ones. */
  Map<String, String> run(Set<String> settings) {
    Map<String, Supplier<String>> probes = new TreeMap<>();
    probes.put("idempotency.header-names", this::retryUnderAnotherHeader);
    probes.put(
        "idempotency.key-required", () -> site.acme().post(Api.ORDERS, BEANS).send().summary());
    probes.put("idempotency.reused-status", this::reuseAKey);
    probes.put("http.max-request-bytes", () -> place(BEANS + " ".repeat(4096)).summary());
    probes.put("order.reservation", () -> lifetime(BEANS));
    probes.put("order.payment-term", () -> lifetime(invoice(1000)));
    probes.put(
        "order.longest-reservation",
        () -> place(beansWith("'expiresAt':'" + Instant.now().plusSeconds(600) + "'")).summary());
    probes.put("order.searchable-metadata", this::searchByCustomer);
    probes.put(
        "time-zone", () -> new NamedOrders(site.server()).get("/money").getString("timeZone"));
    probes.put("approval.thresholds", () -> markPaid(50_001, 50_000));
    probes.put("approval.daily-limits", () -> markPaid(40_000, 20_001, 20_000));
    probes.put("payment.providers.short-keys.key-length", this::lengthOfTheProvidersKey);
    probes.put(
        "payment.providers.short-keys.tenants", () -> requestPayment(site.globex()).summary());
    probes.put(
        "gateway.routes.hotel.key-required",
        () -> client("gateway").post(ReleasedPeers.BOOKINGS, "room").send().summary());
    probes.put(
        "gateway.routes.hotel.delivery",
        () ->
            keyed(client("gateway").post(ReleasedPeers.BOOKINGS, "room").header("X-Do", "drop"))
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

  static Answer keyed(Call call) {
    return call.key(unique()).send();
  }

  static String invoice(int totalMinor) {
    return json(
        "{'currency':'EUR','lines':[{'name':'Advice','quantity':1,'unitPriceMinor':%d}]}"
            .formatted(totalMinor));
  }

  private static String unique() {
    return UUID.randomUUID().toString();
  }

  private static String beansWith(String field) {
    return json("{" + field + ",") + BEANS.substring(1);
  }

  private Api client(String role) {
    String key = unique();
    ApiKeys.add(site.rows(), key, key, null, role);
    return site.as(key);
  }

  private Answer place(String body) {
    return keyed(site.acme().post(Api.ORDERS, body));
  }

  private String retryUnderAnotherHeader() {
    String key = unique();
    site.acme().post(Api.ORDERS, BEANS).key(key).send();
    Answer retry = site.acme().post(Api.ORDERS, BEANS).header("X-Request-Key", key).send();
    return retry.summary() + (retry.isReplay() ? ", replayed" : "");
  }

  private String reuseAKey() {
    String key = unique();
    site.acme().post(Api.ORDERS, BEANS).key(key).send();
    return site.acme().post(Api.ORDERS, invoice(1000)).key(key).send().summary();
  }

  private String lifetime(String body) {
    JsonObject order = place(body).json();
    return Duration.between(
            Instant.parse(order.getString("createdAt")),
            Instant.parse(order.getString("expiresAt")))
        .plusSeconds(30)
        .truncatedTo(ChronoUnit.MINUTES)
        .toString();
  }

  private String searchByCustomer() {
    String order = place(beansWith("'metadata':{'customer':'c-17'}")).orderId();
    String page = ConsolePages.of(site, Api.OPERATOR).open("orders.xhtml?metadata=c-17").text();
    return page.contains(order) ? "found" : "not found";
  }

  /** One person marks an order of each amount as paid. */
  private String markPaid(int... amountsMinor) {
    Api person = client("finance");
    return IntStream.of(amountsMinor)
        .mapToObj(
            amount ->
                new Settlement("bank", unique(), place(invoice(amount)).orderId(), amount, "EUR"))
        .map(payment -> payment.amountMinor() + ": " + keyed(person.markPaid(payment)).summary())
        .collect(Collectors.joining(", "));
  }

  private static Answer requestPayment(Api shop) {
    return keyed(shop.requestPayment(keyed(shop.post(Api.ORDERS, BEANS)).orderId(), "short-keys"));
  }

  /** {@link KeyedProvider} names a payment after its key. */
  private String lengthOfTheProvidersKey() {
    String payment = requestPayment(site.acme()).json().getString("providerPaymentId");
    return String.valueOf(payment.length() - "pay-".length());
  }
}
