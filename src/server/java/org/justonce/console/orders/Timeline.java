package org.justonce.console.orders;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.justonce.admin.approval.Approval;
import org.justonce.console.page.Amounts;
import org.justonce.console.page.Labels;
import org.justonce.console.page.StoredAmounts;
import org.justonce.order.AttemptOutcome;
import org.justonce.order.HistoryView;
import org.justonce.order.OrderStatus;
import org.justonce.payment.Door;

/** Formats the entries of an order's history for the console. */
public final class Timeline {

  /** The title for each type of entry; {@code %s} stands for the amount. */
  private static final Map<String, String> TITLES =
      Map.ofEntries(
          Map.entry("placed", "Order placed"),
          Map.entry("cancelled", "Order cancelled"),
          Map.entry("expired", "Order expired unpaid"),
          Map.entry("difference-accepted", "Difference of %s accepted"),
          Map.entry("payments-released", "Partial payments of %s unapplied"),
          Map.entry("allocation-reversed", "Payment of %s taken off the order"),
          Map.entry("payment-corrected", "Payment corrected by %s"),
          Map.entry("payments-merged", "Two records of one payment of %s merged"),
          Map.entry("written-off", "%s written off"),
          Map.entry("reversal-assigned", "Share of a refund or dispute changed by %s"),
          Map.entry("authorized", "%s authorized"),
          Map.entry("capture-requested", "Capture of %s requested"),
          Map.entry("capture-failed", "Capture of %s failed"),
          Map.entry("release-requested", "Release of %s requested"),
          Map.entry("authorization-ended", "Authorization of %s ended"),
          Map.entry("overdue", "%s overdue"),
          Map.entry("extended", "Due date or expiry moved"),
          Map.entry("refund-requested", "Refund of %s requested"),
          Map.entry("refund-pending", "Refund of %s pending"),
          Map.entry("returned", "Items returned without a refund"),
          Map.entry("inquiry", "Bank inquiry about %s"),
          Map.entry("payment-processing", "Payment processing"),
          Map.entry("refunded", "%s refunded"),
          Map.entry("refund-failed", "Refund of %s failed"),
          Map.entry("disputed", "%s disputed"),
          Map.entry("dispute-won", "Dispute of %s won"),
          Map.entry("dispute-lost", "Dispute of %s lost"),
          Map.entry("payment-refused", "Payment request rejected by the provider"),
          Map.entry("payment-attempt-ended", "Payment attempt closed"));

  /** How each deduplication layer (API, message, domain) recognizes a duplicate. */
  private static final Map<AttemptOutcome, String> DUPLICATE_REASONS =
      Map.of(
          AttemptOutcome.REPLAYED, "same idempotency key",
          AttemptOutcome.DUPLICATE_DELIVERY, "same message id",
          AttemptOutcome.ALREADY_PAID, "same payment reference");

  private Timeline() {}

  /**
   * A history entry, formatted for display.
   *
   * @param details may be empty
   * @param layer the deduplication layer that stopped a duplicate; null for any other entry
   * @param note an operator's note, or null
   */
  public record Entry(Instant at, String title, String details, String layer, String note) {}

  /** Formats a history entry. An entry of an unknown type gets the type as its title. */
  static Entry entry(HistoryView view, OrderStatus orderStatus) {
    String type = view.type();
    String amount =
        view.amountMinor() != null ? Amounts.format(view.amountMinor(), view.currency()) : null;
    AttemptOutcome outcome = view.outcome();
    String duplicateReason = outcome == null ? null : DUPLICATE_REASONS.get(outcome);
    Door channel = view.door();
    String details =
        Stream.of(
                view.reason() != null
                    ? describeReason(view.reason(), orderStatus)
                    : duplicateReason,
                duplicateReason == null ? null : amount,
                channel == null || channel == Door.OPERATOR
                    ? null
                    : "via "
                        + (channel == Door.API
                            ? channel
                            : new Labels().of(channel).toLowerCase(Locale.ROOT)),
                view.provider(),
                view.providerRef(),
                view.actor() != null ? "by " + view.actor() : null)
            .filter(Objects::nonNull)
            .collect(Collectors.joining(" · "));
    return new Entry(
        view.at(),
        outcome == null
            ? TITLES
                .getOrDefault(type, new Labels().of(type).replace("%", "%%"))
                .formatted(Objects.toString(amount, "–"))
            : paymentTitle(type, outcome, amount == null ? "" : " of " + amount),
        details,
        duplicateReason == null ? null : view.stoppedBy(),
        view.note());
  }

  /**
   * Merges a page of entries with the approval decisions of the same period, in time order.
   *
   * @param entries one more than the limit, except on the last page
   */
  static List<Entry> mergeWithApprovals(List<Entry> entries, int limit, List<Approval> approvals) {
    List<Entry> page = new ArrayList<>();
    for (int i = 0; i < Math.min(limit, entries.size()); i++) {
      Instant from = entries.get(i).at();
      Instant until = i + 1 < entries.size() ? entries.get(i + 1).at() : Instant.MAX;
      page.add(entries.get(i));
      approvals.stream()
          .filter(approval -> approval.decidedAt() != null && ApprovalsPage.isVisible(approval))
          .filter(approval -> !approval.decidedAt().isBefore(from))
          .filter(approval -> approval.decidedAt().isBefore(until))
          .sorted(Comparator.comparing(Approval::decidedAt))
          .forEach(approval -> page.add(entry(approval)));
    }
    return page;
  }

  private static Entry entry(Approval approval) {
    String decision =
        switch (approval.status()) {
          case APPROVED -> "approved";
          case FAILED -> "outdated";
          default -> "rejected";
        };
    return new Entry(
        approval.decidedAt(),
        "Request " + decision,
        "%s · %s · requested by %s · decided by %s"
            .formatted(
                new Labels().of(approval.request().kind()),
                Amounts.format(approval.stake().movedMinor(), approval.stake().currency()),
                approval.requestedBy(),
                approval.decidedBy()),
        null,
        new StoredAmounts().note(approval));
  }

  private static String paymentTitle(String type, AttemptOutcome outcome, String amountSuffix) {
    String payment = (type.equals("part-paid") ? "Partial payment" : "Payment") + amountSuffix;
    return switch (outcome) {
      case APPLIED -> payment + (type.equals("payment-resolution") ? " applied" : " received");
      case REPLAYED, DUPLICATE_DELIVERY, ALREADY_PAID -> "Duplicate payment ignored";
      case REFUSED -> payment + " rejected";
      case UNAPPLIED -> payment + " not applied";
      case DISMISSED -> payment + " dismissed";
      case REFUNDED -> payment + " marked as refunded";
    };
  }

  /**
   * Turns a reason code, such as that of an unapplied payment, into part of a sentence.
   *
   * @param orderStatus that of the order concerned, which no longer changes once the order has
   *     stopped awaiting payment; null if it is unknown
   */
  static String describeReason(String reason, OrderStatus orderStatus) {
    return switch (reason) {
      case "order-not-found" -> "it names an unknown order";
      case "order-state-conflict" ->
          orderStatus == null || orderStatus == OrderStatus.INVENTORY_RESERVED
              ? "the order was not awaiting payment"
              : "the order was already " + orderStatus.name().toLowerCase(Locale.ROOT);
      case "provider-not-allowed" -> "its provider is not enabled for this tenant";
      case "amount-mismatch" -> "another amount or currency is due";
      case "payment-reference-used" -> "another payment has its reference";
      case "order-cancelled" -> "it paid a part of an order that was then cancelled";
      case "order-expired" -> "it paid a part of an order that then expired";
      case "allocation-reversed" -> "an operator took it off its order";
      case "not-captured" -> "it was only authorized, and was never captured";
      case "message-discarded" -> "an operator discarded its message";
      case "split" -> "it is a share of a payment that was split";
      case "split-remainder" -> "it was left over when a payment was split";
      case "other-application" -> "it belongs to another application on the same account";
      case "unreadable-data" -> "its reference, amount or currency cannot be read";
      default -> new Labels().of(reason).toLowerCase(Locale.ROOT);
    };
  }
}
