package org.justonce.admin;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonObject;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.justonce.correction.Correction;
import org.justonce.payment.receipt.Receipt;
import org.justonce.payment.receipt.ReceiptPart;
import org.justonce.payment.receipt.RequestedRefund;
import org.justonce.payment.receipt.Reversal;
import org.justonce.payment.reversal.PaymentReversalFact;
import org.justonce.text.NullableText;

/**
 * A receipt as an operator may see it. The parts of other tenants, and their shares of refunds and
 * disputes, are left out of all lists and sums.
 *
 * @param isOwner whether the operator may see the amounts that are not assigned to any part
 */
public record ReceiptView(Receipt whole, Set<String> visiblePartIds, boolean isOwner) {

  public List<ReceiptPart> parts() {
    return whole.parts().stream().filter(part -> visiblePartIds.contains(part.id())).toList();
  }

  public boolean isComplete() {
    return parts().size() == whole.parts().size();
  }

  /** Whether a part pays an order that the operator may not see. */
  public boolean isAppliedElsewhere() {
    return whole.parts().stream()
        .anyMatch(part -> part.orderId() != null && !visiblePartIds.contains(part.id()));
  }

  /**
   * The refunds and disputes, except withdrawn records, and those that lie wholly on other tenants'
   * parts.
   */
  public List<Reversal> reversals() {
    return whole.reversals().stream()
        .filter(reversal -> amountMinor(reversal) > 0 || reversal.unassignedMinor() > 0)
        .filter(reversal -> !reversal.reference().contains(PaymentReversalFact.WITHDRAWN))
        .toList();
  }

  /** The refunds and disputes that the operator can divide among the parts, unassigned first. */
  public List<Reversal> assignableReversals() {
    return !isComplete() || parts().size() < 2
        ? List.of()
        : reversals().stream()
            .filter(reversal -> whole.requestOf(reversal).isEmpty())
            .sorted(Comparator.comparingLong(Reversal::unassignedMinor).reversed())
            .toList();
  }

  /** The visible shares of a refund or dispute, by payment id. */
  public Map<String, Long> shares(Reversal reversal) {
    Map<String, Long> shares = new TreeMap<>(reversal.shares());
    shares.keySet().retainAll(visiblePartIds);
    return shares;
  }

  /** The id of the refund that was requested or recorded here; null for none. */
  public String refundId(Reversal reversal) {
    return whole
        .requestBookedAs(reversal)
        .filter(request -> visiblePartIds.contains(request.partId()))
        .map(RequestedRefund::id)
        .orElse(null);
  }

  /** The visible amount of a refund or dispute. */
  public long amountMinor(Reversal reversal) {
    return reversal.withShares(shares(reversal)).assignedMinor()
        + (isOwner ? reversal.amountMinor() - reversal.assignedMinor() : 0);
  }

  public JsonObject json() {
    Receipt visible =
        new Receipt(
            whole.id(),
            whole.provider(),
            whole.providerRef(),
            whole.currency(),
            parts(),
            reversals(),
            List.of(),
            List.of());
    return JSON.createObjectBuilder()
        .add("id", visible.id())
        .add("provider", visible.provider())
        .add("providerRef", visible.providerRef())
        .add("currency", visible.currency())
        .add("complete", isComplete())
        .add("amountMinor", visible.amountMinor())
        .add("unallocatedMinor", visible.unallocatedMinor())
        .add("unassignedMinor", isOwner ? whole.unassignedMinor() : 0)
        .add("parts", JSON.createArrayBuilder(parts().stream().map(this::json).toList()))
        .add("reversals", JSON.createArrayBuilder(reversals().stream().map(this::json).toList()))
        .build();
  }

  private JsonObject json(ReceiptPart part) {
    return JSON.createObjectBuilder()
        .add("paymentId", part.id())
        .add("orderId", NullableText.of(part.orderId()))
        .add("amountMinor", part.amountMinor())
        .add("currency", part.currency())
        .add("reversedMinor", whole.reversedMinor(part))
        .add("refundableMinor", whole.refundableMinor(part))
        .add("claim", NullableText.of(Objects.toString(part.confirmation(), null)))
        .build();
  }

  private JsonObject json(Reversal reversal) {
    return JSON.createObjectBuilder()
        .add("id", reversal.id())
        .add("type", reversal.isRefund() ? "refund" : "dispute")
        .add("state", reversal.state().name())
        .add("reference", reversal.reference())
        .add("refundId", NullableText.of(refundId(reversal)))
        .add("amountMinor", amountMinor(reversal))
        .add("currency", reversal.currency())
        .add("unassignedMinor", isOwner ? reversal.unassignedMinor() : 0)
        .add("shares", new Correction.Assign(reversal.id(), shares(reversal)).json().get("shares"))
        .build();
  }
}
