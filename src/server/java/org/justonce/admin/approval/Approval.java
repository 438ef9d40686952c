package org.justonce.admin.approval;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonObject;
import java.time.Instant;
import java.util.List;
import org.justonce.node.paging.ListCursor;
import org.justonce.order.plan.OrderEffect;
import org.justonce.security.ApiClient;
import org.justonce.text.NullableText;

/**
 * An operator's request for a second person's approval, and the decision on it.
 *
 * @param effects what the approver is shown; empty if no order changes
 * @param hasPlan false if release 1.1.0 stored the request, without its effects
 * @param payments their balances at the time of the request; null if 1.3.0 or earlier stored it
 * @param requesterId the person behind the login or API key name {@code requestedBy}; see {@link
 *     ApiClient#person}
 * @param decidedBy null while the request is waiting, as is {@code decidedAt}
 * @param note why the request was rejected or has failed; otherwise null
 */
public record Approval(
    String id,
    MoneyRequest request,
    Stake stake,
    List<OrderEffect> effects,
    boolean hasPlan,
    List<PaymentBalance> payments,
    String requestedBy,
    String requesterId,
    Instant requestedAt,
    Status status,
    String decidedBy,
    Instant decidedAt,
    String note) {
  /** The actor that ends outdated requests. */
  static final String SYSTEM = "(system)";

  public enum Status {
    WAITING,
    APPROVED,
    REJECTED,
    /** The request is no longer possible, or the balance of its order or payment has changed. */
    FAILED
  }

  /**
   * The request's amounts. Order and tenant are null for a payment that names no order.
   *
   * @param amountMinor the amount at risk, which counts towards the limits
   * @param movedMinor the money that is moved or given up; the amount at risk if it was not stored
   * @param remainderMinor the money that is unapplied afterwards
   */
  public record Stake(
      String orderId,
      String tenant,
      long amountMinor,
      String currency,
      long movedMinor,
      long remainderMinor) {}

  /** Returns the plan as it was when the request was made. */
  public PlanPreview preview() {
    List<PlanPreview.Line> orders =
        effects.stream()
            .filter(request.kind()::showsOrder)
            .map(effect -> new PlanPreview.Line(effect, null, 0))
            .toList();
    return new PlanPreview(
        request, stake.movedMinor(), stake.currency(), orders, stake.remainderMinor(), 0, true);
  }

  /** Whether the caller could be the requester, as the initial admin (bootstrap) key always can. */
  public boolean mayHaveBeenRequestedBy(ApiClient caller) {
    return caller.isBootstrap()
        || caller.isSamePersonAs(requesterId)
        || caller.name().equalsIgnoreCase(requestedBy);
  }

  /** Whether a request whose key is new asks for the same thing as this one. */
  boolean isRepeatedBy(MoneyRequest other) {
    return request.hasCommandOf(other) && !request.isIdentifiedByKey();
  }

  public ListCursor cursor() {
    return new ListCursor(requestedAt, id);
  }

  public JsonObject json() {
    return JSON.createObjectBuilder()
        .add("id", id)
        .add("status", status.name())
        .add("kind", request.kind().name())
        .add("subjectId", request.targetId())
        .add("orderId", NullableText.of(stake.orderId()))
        .add("tenant", NullableText.of(stake.tenant()))
        .add("amountMinor", stake.amountMinor())
        .add("currency", stake.currency())
        .add("details", request.details())
        .add("effects", OrderEffect.json(effects))
        .add("reason", request.reason())
        .add("requestedBy", requestedBy)
        .add("requestedAt", requestedAt.toString())
        .add("decidedBy", NullableText.of(decidedBy))
        .add("decidedAt", NullableText.of(decidedAt))
        .add("note", NullableText.of(note))
        .build();
  }
}
