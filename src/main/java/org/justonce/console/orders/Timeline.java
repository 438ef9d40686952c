package org.justonce.console.orders;

import jakarta.json.JsonObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.justonce.admin.approval.Approval;
import org.justonce.console.page.Amounts;
import org.justonce.console.page.Labels;
import org.justonce.order.AttemptOutcome;

/** Says in one sentence what an entry of an order's history means. */
public final class Timeline {

  private static final Map<String, String> DOORS =
      Map.of(
          "API", " by the shop's call", "CALLBACK", " from the provider", "QUEUE", " by message");

  /** By the type of the entry; {@code %s} stands for its amount. */
  private static final Map<String, String> NOTES =
      Map.ofEntries(
          Map.entry("placed", "The order was placed"),
          Map.entry("cancelled", "The shop cancelled the order"),
          Map.entry("expired", "The order expired unpaid"),
          Map.entry("difference-accepted", "A difference of %s was accepted"),
          Map.entry("payments-released", "The %s that had been paid became unapplied"),
          Map.entry("refund-requested", "A refund of %s was asked for"),
          Map.entry("refund-pending", "A refund of %s is pending at the provider"),
          Map.entry("returned", "Goods were returned without a refund"),
          Map.entry("inquiry", "The customer's bank inquires about %s"),
          Map.entry("payment-processing", "The customer has paid, and the payment is processing"),
          Map.entry("refunded", "%s went back to the customer"),
          Map.entry("refund-failed", "The refund of %s failed"),
          Map.entry("disputed", "The customer's bank disputes %s"),
          Map.entry("dispute-won", "The dispute about %s was won"),
          Map.entry("dispute-lost", "The dispute about %s was lost"),
          Map.entry("payment-failed", "The payment failed at the provider"),
          Map.entry("payment-expired", "The payment expired at the provider"),
          Map.entry("payment-cancelled", "The payment was cancelled at the provider"),
          Map.entry("payment-refused", "The provider rejected the payment request"),
          Map.entry("payment-attempt-ended", "An attempt to pay was ended"));

  private Timeline() {}

  /**
   * An entry as people read it.
   *
   * @param at as RFC 3339 has it
   * @param note in an operator's words; null for none
   */
  public record Entry(String at, String sentence, String note) {}

  /** Of an entry as the API shows it. One of a type that is not known is called by that. */
  static Entry entry(JsonObject json) {
    String type = json.getString("type");
    String amount = Amounts.written(json.get("amountMinor"), json.getString("currency", null));
    String what =
        json.containsKey("outcome")
            ? ofPayment(json, amount)
            : NOTES.getOrDefault(type, new Labels().of(type).replace("%", "%%")).formatted(amount)
                + source(json)
                + because(json);
    String actor = json.containsKey("actor") ? ", by " + json.getString("actor") : "";
    return new Entry(json.getString("at"), what + actor + ".", json.getString("note", null));
  }

  /**
   * The first entries, each followed by the requests that were decided before the next.
   *
   * @param entries one more than the limit, unless it is the last page
   */
  static List<Entry> page(List<Entry> entries, int limit, List<Approval> approvals) {
    List<Entry> page = new ArrayList<>();
    for (int i = 0; i < Math.min(limit, entries.size()); i++) {
      Instant from = Instant.parse(entries.get(i).at());
      Instant until = i + 1 < entries.size() ? Instant.parse(entries.get(i + 1).at()) : Instant.MAX;
      page.add(entries.get(i));
      approvals.stream()
          .filter(one -> one.decidedAt() != null)
          .filter(one -> !one.decidedAt().isBefore(from) && one.decidedAt().isBefore(until))
          .sorted(Comparator.comparing(Approval::decidedAt))
          .forEach(one -> page.add(entry(one)));
    }
    return page;
  }

  private static Entry entry(Approval approval) {
    String decided =
        switch (approval.status()) {
          case APPROVED -> "approved";
          case FAILED -> "approved too late";
          default -> "rejected";
        };
    return new Entry(
        approval.decidedAt().toString(),
        "%s %s the request of %s (%s: %s)."
            .formatted(
                approval.decidedBy(),
                decided,
                approval.requestedBy(),
                new Labels().of(approval.request().kind()),
                Amounts.written(approval.stake().amountMinor(), approval.stake().currency())),
        approval.note());
  }

  private static String ofPayment(JsonObject json, String amount) {
    String payment =
        (json.containsKey("amountMinor") ? "A payment of " + amount : "A payment") + source(json);
    String came = payment + " came" + DOORS.getOrDefault(json.getString("door", ""), "");
    String type = json.getString("type");
    boolean isResolution = type.equals("payment-resolution");
    return switch (AttemptOutcome.valueOf(json.getString("outcome"))) {
      case APPLIED ->
          isResolution
              ? payment + " that had waited was applied"
              : came + (type.equals("part-paid") ? " and paid a part" : " and paid the order");
      case REPLAYED -> came + " again; its idempotency key kept it from counting twice";
      case DUPLICATE_DELIVERY -> came + " again; its message id kept it from counting twice";
      case ALREADY_PAID -> came + " again; its reference kept it from counting twice";
      case REFUSED -> came + " and was rejected" + because(json);
      case UNAPPLIED -> came + " and was not applied" + because(json);
      case DISMISSED -> payment + " was dismissed";
      case REFUNDED -> payment + " was marked as refunded";
    };
  }

  private static String source(JsonObject json) {
    String names =
        Stream.of("provider", "providerRef")
            .filter(json::containsKey)
            .map(json::getString)
            .collect(Collectors.joining(", "));
    return names.isEmpty() ? "" : " (" + names + ")";
  }

  private static String because(JsonObject json) {
    return json.containsKey("reason") ? ": " + why(json.getString("reason")) : "";
  }

  /** Why a payment was not applied, as a part of a sentence; any other reason as its words. */
  static String why(String reason) {
    return switch (reason) {
      case "order-not-found" -> "no order has the id that it names";
      case "order-state-conflict" -> "the order was already paid, cancelled or expired";
      case "provider-not-allowed" -> "its provider is not for this tenant";
      case "amount-mismatch" -> "another amount or currency is due";
      case "payment-reference-used" -> "another payment has its reference";
      case "order-cancelled" -> "it paid a part of an order that was then cancelled";
      case "order-expired" -> "it paid a part of an order that then expired";
      case "other-application" -> "it belongs to another application on the same account";
      case "unreadable-data" -> "its reference, amount or currency cannot be read";
      default -> new Labels().of(reason).toLowerCase(Locale.ROOT);
    };
  }
}
