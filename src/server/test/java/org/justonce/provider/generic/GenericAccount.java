package org.justonce.provider.generic;

import jakarta.json.Json;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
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
import org.justonce.fixture.JsonText;
import org.justonce.sql.StoredInstant;
import org.justonce.stripe.StripeApi.Fault;
import org.justonce.stripe.StripeApi.Response;

/**
 * An in-memory fake of a payment provider that implements Justonce's own (generic) HTTP protocol.
 * It behaves as badly as that protocol allows: it forgets idempotency keys after a day, refunds
 * more than was paid, and captures again under a new key. A page is a hosted checkout page. Staff
 * are the shop's employees, who use the provider's dashboard. Amounts are in euro cents.
 */
public final class GenericAccount {

  /** A received payment. Several payments can share a reference, and the order may be null. */
  public record Payment(String ref, String order, long amount) {}

  /** A refund. {@code refundId} is null if staff made it, and {@code order} if none is named. */
  public record Refund(
      String id, String paymentRef, long amount, String status, String refundId, String order) {}

  /** A dispute over all or part of a payment. */
  public record Dispute(String id, String paymentRef, long amount, String order) {}

  public record Event(String id, JsonObject body) {}

  private record StoredResponse(Supplier<Response> response, Instant expiresAt) {}

  public final List<Payment> payments = new ArrayList<>();
  public final Map<String, Refund> refunds = new LinkedHashMap<>();

  /** All webhook events so far, delivered or not. */
  public final List<Event> events = new ArrayList<>();

  /** The method and path of each request so far. */
  public final List<String> calls = new ArrayList<>();

  /** Canned responses to lookups and cancellations, by page id or payment reference. */
  public final Map<String, Response> lookupOverrides = new HashMap<>();

  /** The amounts that the provider does not refund or capture. */
  public final Set<Integer> rejectedAmounts = new HashSet<>();

  /** The key of every capture request, in order. */
  public final List<String> captureKeys = new ArrayList<>();

  /** The ids of the pages that were captured more than once. */
  public final List<String> pagesCapturedTwice = new ArrayList<>();

  /** Whether captured money gets another reference than its hold had, as at PayPal. */
  public boolean capturesGetNewReference;

  /** Whether the webhooks of refunds and disputes have the optional field {@code orderId}. */
  public boolean reversalsHaveOrderId;

  /** Whether the webhooks of refunds have the optional field {@code refundId}. Lookups have it. */
  public boolean refundsHaveRefundId = true;

  private final GenericPages checkoutPages;
  private final Map<String, StoredResponse> responsesByKey = new HashMap<>();
  private final String providerName;
  private Supplier<Fault> faults = () -> Fault.NONE;
  private int takenEventCount;

  public GenericAccount(String providerName) {
    this.providerName = providerName;
    checkoutPages = new GenericPages(this, providerName);
  }

  public void injectFaults(Supplier<Fault> faultSource) {
    faults = faultSource;
  }

  /** Returns the events since the last call. The caller decides whether to deliver them. */
  public List<Event> takeWebhooks() {
    List<Event> taken = List.copyOf(events.subList(takenEventCount, events.size()));
    takenEventCount = events.size();
    return taken;
  }

  public Response serve(String method, String path, String key, String body) {
    expireHolds();
    calls.add(method + " " + path);
    if (path.endsWith("/capture")) {
      captureKeys.add(key);
    }
    Fault fault = faults.get();
    return switch (fault) {
      case RATE_LIMITED -> new Response(429, "", false);
      case FORBIDDEN -> new Response(403, "", false);
      case ERROR_BEFORE_EFFECT, FINISHED_LATE -> new Response(503, "", false);
      default -> {
        boolean needsIdempotencyKey = method.equals("POST") && !path.endsWith("/cancel");
        Response response =
            needsIdempotencyKey
                ? executeOnce(path, key, body, fault)
                : lookUpOrCancel(path.split("/", -1));
        yield fault == Fault.RESPONSE_LOST || fault == Fault.ERROR_AFTER_EFFECT
            ? new Response(0, "", false)
            : response;
      }
    };
  }

  private Response executeOnce(String path, String key, String body, Fault fault) {
    if (key == null) {
      return new Response(400, "", false);
    }
    Instant now = StoredInstant.now();
    responsesByKey.values().removeIf(stored -> stored.expiresAt().isBefore(now));
    JsonObject request = JsonText.object(body);
    return responsesByKey
        .computeIfAbsent(
            key,
            newKey ->
                new StoredResponse(execute(path, request, fault), now.plus(Duration.ofDays(1))))
        .response()
        .get();
  }

  private Supplier<Response> execute(String path, JsonObject request, Fault fault) {
    if (path.endsWith("/capture")) {
      return checkoutPages.capture(
          path.split("/", -1)[2], request.getInt("amountMinor"), fault == Fault.STAYS_PENDING);
    }
    Response response =
        path.equals("/payments") ? checkoutPages.open(request) : refund(request, fault);
    return () -> response;
  }

  private Response refund(JsonObject request, Fault fault) {
    String ref = request.getString("providerRef");
    if (rejectedAmounts.contains(request.getInt("amountMinor"))
        || payments.stream().noneMatch(entry -> entry.ref().equals(ref))) {
      return new Response(422, "", false);
    }
    Refund refund =
        saveAndEmit(
            new Refund(
                providerName + "-re-" + refunds.size(),
                ref,
                request.getInt("amountMinor"),
                fault == Fault.STAYS_PENDING ? "pending" : "done",
                request.getString("refundId"),
                request.getString("orderId", null)));
    return ok(Json.createObjectBuilder(Map.of("id", refund.id(), "status", refund.status())));
  }

  private Response lookUpOrCancel(String[] path) {
    String id = path[2];
    if (lookupOverrides.containsKey(id)) {
      return lookupOverrides.get(id);
    }
    if (path.length == 3) {
      return checkoutPages.lookUp(id);
    }
    if (path[3].equals("cancel")) {
      return new Response(checkoutPages.cancel(id) ? 200 : 409, "", false);
    }
    JsonArrayBuilder items = Json.createArrayBuilder();
    refunds.values().stream()
        .filter(entry -> entry.paymentRef().equals(id))
        .forEach(
            entry -> items.add(json(entry).add("id", entry.id()).add("status", entry.status())));
    return ok(Json.createObjectBuilder().add("items", items));
  }

  static Response ok(JsonObjectBuilder body) {
    return new Response(200, body.build().toString(), false);
  }

  public boolean isOpen(String pageId) {
    return checkoutPages.isOpen(pageId);
  }

  public String orderOf(String pageId) {
    return checkoutPages.orderOf(pageId);
  }

  /** The ids of the pages whose money is held, or whose capture is pending. */
  public List<String> heldPages() {
    return checkoutPages.heldPageIds();
  }

  /** Captures in the provider's dashboard, and returns the payment's reference. */
  public String captureByStaff(String pageId, long amount) {
    return checkoutPages.captureByStaff(pageId, amount);
  }

  public void cancelByStaff(String pageId) {
    checkoutPages.cancelByStaff(pageId);
  }

  /** Completes all pending captures successfully, even if their holds would have lapsed. */
  public void completePendingCaptures() {
    checkoutPages.completePendingCaptures();
  }

  /** Expires the authorization holds that are older than 7 days. */
  public void expireHolds() {
    checkoutPages.expireHolds();
  }

  /** Pays on a hosted page, emits a webhook with the page's id, and returns the reference. */
  public String pay(String pageId) {
    return pay(pageId, true);
  }

  /** With manual capture, this only places a hold, whose webhooks always name the page. */
  public String pay(String pageId, boolean webhookHasPageId) {
    return checkoutPages.pay(pageId, webhookHasPageId);
  }

  /** Records a payment without a page, such as a bank transfer, and returns its reference. */
  public String receivePayment(Payment payment) {
    return receivePayment(payment, Map.of());
  }

  String receivePayment(Payment payment, Map<String, String> extraFields) {
    payments.add(payment);
    emit(
        "payment.settled",
        withOrder(paymentJson(payment.ref(), payment.amount()), payment.order())
            .addAll(Json.createObjectBuilder(extraFields)));
    return payment.ref();
  }

  /** Reports a payment by a webhook that lacks the amount and the reference. */
  public void emitMalformedPayment(String order) {
    emit("payment.settled", Json.createObjectBuilder().add("orderId", order));
  }

  public void refundByStaff(String ref, long amount) {
    refundByStaff(ref, amount, null);
  }

  /** Refunds in the provider's dashboard, where staff may name an order. */
  public Refund refundByStaff(String ref, long amount, String order) {
    return saveAndEmit(
        new Refund(providerName + "-re-" + refunds.size(), ref, amount, "done", null, order));
  }

  /** Reports a dispute by a webhook of this type, such as {@code payment.dispute-won}. */
  public void emitDispute(String type, Dispute dispute) {
    JsonObjectBuilder data =
        paymentJson(dispute.paymentRef(), dispute.amount()).add("disputeRef", dispute.id());
    // The newest timestamp counts, so no two events may have the same one.
    Instant time = StoredInstant.now().plusMillis(events.size());
    emit(
        Json.createObjectBuilder()
            .add("type", type)
            .add("timestamp", time.toString())
            .add("data", withOrder(data, reversalsHaveOrderId ? dispute.order() : null)));
  }

  public void endRefund(Refund entry, boolean succeeds) {
    String status = succeeds ? "done" : "failed";
    saveAndEmit(
        new Refund(
            entry.id(),
            entry.paymentRef(),
            entry.amount(),
            status,
            entry.refundId(),
            entry.order()));
  }

  private Refund saveAndEmit(Refund refund) {
    refunds.put(refund.id(), refund);
    JsonObjectBuilder data =
        refundsHaveRefundId ? json(refund) : paymentJson(refund.paymentRef(), refund.amount());
    emit(
        refund.status().equals("done") ? "payment.refunded" : "payment.refund-" + refund.status(),
        withOrder(data, reversalsHaveOrderId ? refund.order() : null)
            .add("refundRef", refund.id()));
    return refund;
  }

  private static JsonObjectBuilder json(Refund refund) {
    JsonObjectBuilder json = paymentJson(refund.paymentRef(), refund.amount());
    return refund.refundId() == null ? json : json.add("refundId", refund.refundId());
  }

  static JsonObjectBuilder paymentJson(String ref, long amount) {
    return Json.createObjectBuilder()
        .add("providerRef", ref)
        .add("amountMinor", amount)
        .add("currency", "EUR");
  }

  private static JsonObjectBuilder withOrder(JsonObjectBuilder data, String order) {
    return order == null ? data : data.add("orderId", order);
  }

  void emit(String type, JsonObjectBuilder data) {
    emit(Json.createObjectBuilder().add("type", type).add("data", data));
  }

  private void emit(JsonObjectBuilder body) {
    events.add(new Event("evt-" + events.size(), body.build()));
  }
}
