package org.justonce.provider.generic;

import static org.justonce.provider.generic.GenericAccount.ok;
import static org.justonce.provider.generic.GenericAccount.paymentJson;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.justonce.provider.generic.GenericAccount.Payment;
import org.justonce.sql.StoredInstant;
import org.justonce.stripe.StripeApi.Response;

/** The hosted checkout pages of a fake payment provider, and their card authorization holds. */
final class GenericPages {

  private static final class Page {
    final String id;
    final Payment requestedPayment;
    final boolean isManualCapture;
    final List<Payment> captures = new ArrayList<>();
    String status = "open";
    boolean webhooksHavePageId;
    Instant captureBefore;

    Page(String id, JsonObject request) {
      this.id = id;
      // The payment's reference differs from the id of its page.
      String ref = id.replace("-page-", "-money-");
      requestedPayment =
          new Payment(ref, request.getString("orderId"), request.getInt("amountMinor"));
      isManualCapture = request.getString("capture", "").equals("manual");
    }

    boolean isHeld() {
      return status.equals("authorized");
    }

    /** Models the worst case, in which a partial capture leaves the remainder capturable. */
    long capturable() {
      return isHeld() || !captures.isEmpty()
          ? requestedPayment.amount() - captures.stream().mapToLong(Payment::amount).sum()
          : 0;
    }
  }

  private final Map<String, Page> pagesById = new LinkedHashMap<>();
  private final Map<Payment, Page> pendingCaptures = new LinkedHashMap<>();
  private final GenericAccount account;
  private final String providerName;

  GenericPages(GenericAccount account, String providerName) {
    this.account = account;
    this.providerName = providerName;
  }

  Response open(JsonObject request) {
    String id = providerName + "-page-" + pagesById.size();
    pagesById.put(id, new Page(id, request));
    return ok(Json.createObjectBuilder(Map.of("id", id, "url", "https://pay.example/" + id)));
  }

  Response lookUp(String id) {
    Page page = pagesById.get(id);
    Payment payment =
        page.status.equals("paid") && page.isManualCapture
            ? page.captures.get(0)
            : page.requestedPayment;
    JsonObjectBuilder json =
        paymentJson(payment.ref(), payment.amount()).add("status", page.status);
    return ok(page.isHeld() ? json.add("captureBefore", page.captureBefore.toString()) : json);
  }

  boolean isOpen(String id) {
    return pagesById.get(id).status.equals("open");
  }

  String orderOf(String id) {
    return pagesById.get(id).requestedPayment.order();
  }

  List<String> heldPageIds() {
    expireHolds();
    return pagesById.values().stream()
        .filter(page -> page.isHeld() || page.status.equals("processing"))
        .map(page -> page.id)
        .toList();
  }

  String pay(String id, boolean webhookHasPageId) {
    if (!isOpen(id)) {
      throw new IllegalStateException(id + " cannot be paid");
    }
    Page page = pagesById.get(id);
    page.webhooksHavePageId = webhookHasPageId;
    if (page.isManualCapture) {
      page.status = "authorized";
      page.captureBefore = StoredInstant.now().plus(Duration.ofDays(7));
      account.emit("payment.authorized", holdJson(page));
    } else {
      settle(page.requestedPayment, page);
    }
    return page.requestedPayment.ref();
  }

  /** Returns false if the page is neither open nor held. */
  boolean cancel(String id) {
    Page page = pagesById.get(id);
    if (page.isHeld()) {
      release(page, "cancelled");
    } else if (isOpen(id)) {
      page.status = "cancelled";
    } else {
      return false;
    }
    return true;
  }

  /** Returns a supplier, because a retry with the same key gets the capture's current status. */
  Supplier<Response> capture(String id, int amount, boolean staysPending) {
    Page page = pagesById.get(id);
    if (page == null || amount <= 0 || amount > page.capturable()) {
      return () -> new Response(page == null ? 404 : 409, "", false);
    }
    if (account.rejectedAmounts.contains(amount)) {
      return () -> ok(Json.createObjectBuilder().add("status", "failed"));
    }
    Payment capture = addCapture(page, amount);
    if (staysPending) {
      pendingCaptures.put(capture, page);
    } else {
      settle(capture, page);
    }
    return () ->
        ok(
            pendingCaptures.containsKey(capture)
                ? Json.createObjectBuilder().add("status", "pending")
                : paymentJson(capture.ref(), amount).add("status", "done"));
  }

  String captureByStaff(String id, long amount) {
    Page page = requireHeld(id);
    if (amount <= 0 || amount > page.capturable()) {
      throw new IllegalArgumentException(amount + " cannot be captured of " + id);
    }
    return settle(addCapture(page, amount), page);
  }

  void cancelByStaff(String id) {
    release(requireHeld(id), "cancelled");
  }

  void completePendingCaptures() {
    pendingCaptures.forEach(this::settle);
    pendingCaptures.clear();
  }

  void expireHolds() {
    Instant now = StoredInstant.now();
    pagesById.values().stream()
        .filter(page -> page.isHeld() && !page.captureBefore.isAfter(now))
        .forEach(page -> release(page, "expired"));
  }

  private Page requireHeld(String id) {
    expireHolds();
    if (!pagesById.get(id).isHeld()) {
      throw new IllegalStateException(id + " is not held");
    }
    return pagesById.get(id);
  }

  /** Each capture after the first gets a new payment reference. */
  private Payment addCapture(Page page, long amount) {
    boolean hasNewReference = account.capturesGetNewReference || !page.captures.isEmpty();
    String ref =
        page.requestedPayment.ref() + (hasNewReference ? "-capture-" + page.captures.size() : "");
    Payment capture = new Payment(ref, page.requestedPayment.order(), amount);
    if (!page.captures.isEmpty()) {
      account.pagesCapturedTwice.add(page.id);
    }
    page.captures.add(capture);
    page.webhooksHavePageId |= hasNewReference;
    page.status = page.isHeld() ? "processing" : page.status;
    return capture;
  }

  private String settle(Payment payment, Page page) {
    if (page.captures.isEmpty() || page.captures.get(0).equals(payment)) {
      page.status = "paid";
    }
    return account.receivePayment(
        payment, page.webhooksHavePageId ? Map.of("paymentId", page.id) : Map.of());
  }

  private void release(Page page, String reason) {
    page.status = reason;
    account.emit("payment.authorization-ended", holdJson(page).add("reason", reason));
  }

  private static JsonObjectBuilder holdJson(Page page) {
    return paymentJson(page.requestedPayment.ref(), page.requestedPayment.amount())
        .add("orderId", page.requestedPayment.order())
        .add("paymentId", page.id)
        .add("captureBefore", page.captureBefore.toString());
  }
}
