package org.justonce.provider.generic;

import jakarta.json.Json;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonReader;
import java.io.StringReader;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.justonce.platform.StoredInstant;
import org.justonce.stripe.StripeApi.Fault;
import org.justonce.stripe.StripeApi.Response;

/**
 * A stand-in for a provider of the generic protocol as {@code providers.md} describes it, at its
 * worst: it forgets keys after a day, refunds more than was paid, and captures again under a new
 * key.
 */
public final class GenericAccount {

  /** Money that has arrived. Several can have one reference. */
  public record Paid(String ref, String order, long amount) {}

  /** With our id and order, or nulls if staff have made it. */
  public record Refund(
      String id, String ref, long amount, String status, String refundId, String order) {}

  /** A webhook. */
  public record Event(String id, JsonObject body) {}

  private record Kept(Supplier<Response> response, Instant until) {}

  public final List<Paid> payments = new ArrayList<>();
  public final Map<String, Refund> refunds = new LinkedHashMap<>();

  /** All so far. */
  public final List<Event> events = new ArrayList<>();

  /** As method and path. */
  public final List<String> calls = new ArrayList<>();

  /** What every lookup of a page or of a payment's refunds gets, by its id. */
  public final Map<String, Response> odd = new HashMap<>();

  /** The amounts that it does not refund or capture. */
  public final Set<Integer> rejected = new HashSet<>();

  /** The key of every capture request, in order. */
  public final List<String> captureKeys = new ArrayList<>();

  /** The pages from which it has captured a second time. */
  public final List<String> capturedTwice = new ArrayList<>();

  /** Whether captured money gets another reference than its hold had, as at PayPal. */
  public boolean renamesMoney;

  private final GenericPages pages;
  private final Map<String, Kept> keys = new HashMap<>();
  private final String name;
  private Supplier<Fault> faults = () -> Fault.NONE;
  private int sent;

  public GenericAccount(String name) {
    this.name = name;
    pages = new GenericPages(this, name);
  }

  public void behave(Supplier<Fault> chosen) {
    faults = chosen;
  }

  /** The events since the last call, to be delivered, or not. */
  public List<Event> takeWebhooks() {
    List<Event> taken = List.copyOf(events.subList(sent, events.size()));
    sent = events.size();
    return taken;
  }

  public Response serve(String method, String path, String key, String body) {
    catchUp();
    calls.add(method + " " + path);
    if (path.endsWith("/capture")) {
      captureKeys.add(key);
    }
    Fault fault = faults.get();
    return switch (fault) {
      case RATE_LIMITED -> new Response(429, "", false);
      case FORBIDDEN -> new Response(403, "", false);
      case FAILED_BEFORE, FINISHED_LATE -> new Response(503, "", false);
      default -> {
        boolean isKeyed = method.equals("POST") && !path.endsWith("/cancel");
        Response done = isKeyed ? once(path, key, body, fault) : lookUp(path.split("/", -1));
        yield fault == Fault.LOST || fault == Fault.FAILED_AFTER
            ? new Response(0, "", false)
            : done;
      }
    };
  }

  private Response once(String path, String key, String body, Fault fault) {
    if (key == null) {
      return new Response(400, "", false);
    }
    Instant now = StoredInstant.now();
    keys.values().removeIf(kept -> kept.until().isBefore(now));
    try (JsonReader reader = Json.createReader(new StringReader(body))) {
      JsonObject request = reader.readObject();
      return keys.computeIfAbsent(
              key, unknown -> new Kept(act(path, request, fault), now.plus(Duration.ofDays(1))))
          .response()
          .get();
    }
  }

  private Supplier<Response> act(String path, JsonObject request, Fault fault) {
    if (path.endsWith("/capture")) {
      return pages.capture(
          path.split("/", -1)[2], request.getInt("amountMinor"), fault == Fault.SLOW);
    }
    Response response = path.equals("/payments") ? pages.open(request) : refund(request, fault);
    return () -> response;
  }

  private Response refund(JsonObject request, Fault fault) {
    String ref = request.getString("providerRef");
    if (rejected.contains(request.getInt("amountMinor"))
        || payments.stream().noneMatch(one -> one.ref().equals(ref))) {
      return new Response(422, "", false);
    }
    Refund made =
        change(
            new Refund(
                name + "-re-" + refunds.size(),
                ref,
                request.getInt("amountMinor"),
                fault == Fault.SLOW ? "pending" : "done",
                request.getString("refundId"),
                request.getString("orderId", null)));
    return ok(Json.createObjectBuilder(Map.of("id", made.id(), "status", made.status())));
  }

  private Response lookUp(String[] path) {
    String id = path[2];
    if (odd.containsKey(id)) {
      return odd.get(id);
    }
    if (path.length == 3) {
      return pages.lookUp(id);
    }
    if (path[3].equals("cancel")) {
      return new Response(pages.cancel(id) ? 200 : 409, "", false);
    }
    JsonArrayBuilder items = Json.createArrayBuilder();
    refunds.values().stream()
        .filter(one -> one.ref().equals(id))
        .forEach(one -> items.add(json(one).add("id", one.id()).add("status", one.status())));
    return ok(Json.createObjectBuilder().add("items", items));
  }

  static Response ok(JsonObjectBuilder body) {
    return new Response(200, body.build().toString(), false);
  }

  public boolean isOpen(String page) {
    return pages.isOpen(page);
  }

  public String orderOf(String page) {
    return pages.orderOf(page);
  }

  /** Those whose money is held, or whose capture is pending. */
  public List<String> heldPages() {
    return pages.held();
  }

  /** In the provider's dashboard; returns the reference of the money. */
  public String captureByStaff(String page, long amount) {
    return pages.captureByStaff(page, amount);
  }

  public void cancelByStaff(String page) {
    pages.cancelByStaff(page);
  }

  /** They all succeed, also after their holds would have lapsed. */
  public void endPendingCaptures() {
    pages.endPendingCaptures();
  }

  /** Holds lapse after 7 days. */
  public void catchUp() {
    pages.catchUp();
  }

  /** The customer pays on an open page, which the webhook names; returns the reference. */
  public String pay(String page) {
    return pay(page, true);
  }

  /** A manual page only holds the money, and the webhooks of a hold always name their page. */
  public String pay(String page, boolean namesPage) {
    return pages.pay(page, namesPage);
  }

  /** Money arrives without a page, as by bank transfer; returns the reference. */
  public String report(Paid money) {
    return report(money, Map.of());
  }

  String report(Paid money, Map<String, String> more) {
    payments.add(money);
    tell(
        "payment.settled",
        money(money.ref(), money.amount())
            .add("orderId", money.order())
            .addAll(Json.createObjectBuilder(more)));
    return money.ref();
  }

  /** A webhook of money whose amount and reference are missing. */
  public void reportUnreadably(String order) {
    tell("payment.settled", Json.createObjectBuilder().add("orderId", order));
  }

  /** In the provider's dashboard. */
  public void refundByStaff(String ref, long amount) {
    change(new Refund(name + "-re-" + refunds.size(), ref, amount, "done", null, null));
  }

  public void endRefund(Refund one, boolean succeeds) {
    String status = succeeds ? "done" : "failed";
    change(new Refund(one.id(), one.ref(), one.amount(), status, one.refundId(), one.order()));
  }

  private Refund change(Refund refund) {
    refunds.put(refund.id(), refund);
    tell(
        refund.status().equals("done") ? "payment.refunded" : "payment.refund-" + refund.status(),
        json(refund).add("refundRef", refund.id()));
    return refund;
  }

  private static JsonObjectBuilder json(Refund refund) {
    JsonObjectBuilder json = money(refund.ref(), refund.amount());
    return refund.refundId() == null ? json : json.add("refundId", refund.refundId());
  }

  static JsonObjectBuilder money(String ref, long amount) {
    return Json.createObjectBuilder()
        .add("providerRef", ref)
        .add("amountMinor", amount)
        .add("currency", "EUR");
  }

  void tell(String type, JsonObjectBuilder data) {
    events.add(
        new Event(
            "evt-" + events.size(),
            Json.createObjectBuilder().add("type", type).add("data", data).build()));
  }
}
