package org.justonce.order;

import jakarta.persistence.Basic;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.FetchType;
import jakarta.persistence.Id;
import jakarta.persistence.JoinColumn;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.Table;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.justonce.application.json.Nfc;
import org.justonce.order.receipt.Claim;
import org.justonce.order.receipt.Receipt;
import org.justonce.order.value.Decision;
import org.justonce.order.value.Door;
import org.justonce.order.value.FoundData;
import org.justonce.order.value.OrderProblem;
import org.justonce.order.value.PaymentFact;
import org.justonce.order.value.Refusal;
import org.justonce.order.value.ResolutionAction;
import org.justonce.platform.ProblemType;
import org.justonce.platform.StoredInstant;

/**
 * One row of a {@link Receipt}. The first row records the report that money has arrived. Unless it
 * is dismissed, a row is also a part of the receipt: applied to one order, or unapplied with its
 * reason. A plain payment is a single row.
 */
@Entity
@Table(name = "payment")
public class Payment {

  /** What has become of the money. */
  public enum Status {
    /** It settled an order. */
    APPLIED,
    /** It arrived and could not be applied; an operator decides. */
    UNAPPLIED,
    /** It was sent back. */
    REFUNDED,
    /** An operator has found that no money of its own is behind it, or has split it. */
    DISMISSED
  }

  /** The reason of an unapplied payment that belongs to somebody else on the same account. */
  public static final String OTHER_APPLICATION = "other-application";

  /** The reason of a share that a split applies at once, having checked the whole payment. */
  public static final String SHARE = "split";

  /** The reason of the share that a split has left over. */
  public static final String REMAINDER = "split-remainder";

  /** The reason of a payment that an operator has taken from its order. */
  public static final String ALLOCATION_REVERSED = "allocation-reversed";

  /** The reason of a payment whose dead letter an operator has discarded. */
  public static final String MESSAGE_DISCARDED = "message-discarded";

  @Id private String id;

  private String provider;

  @Column(name = "provider_ref")
  private String providerRef;

  /** Null unless it came under the reference of another payment; its own is then made up. */
  @Column(name = "shared_ref")
  private String sharedRef;

  /** Null unless it was split or is a share of a split: the id of the payment that was split. */
  @Column(name = "split_id")
  private String splitId;

  /** Null unless it was unapplied when it came, from a provider of one tenant. */
  private String tenant;

  @Enumerated(EnumType.STRING)
  private Status status;

  @Column(name = "order_id")
  private String orderId;

  @Column(name = "claimed_order_id")
  private String claimedOrderId;

  /**
   * Not null while {@code claimedOrderId} is an order that the money has left: the order that the
   * sender named, or the empty string.
   */
  @Column(name = "named_order_id")
  private String namedOrderId;

  /** Null for a provider's report, and for a claim that release 1.1.0 or earlier recorded. */
  @Enumerated(EnumType.STRING)
  private Claim claim;

  @Column(name = "amount_minor")
  private Long amountMinor;

  private String currency;

  private String reason;

  @Enumerated(EnumType.STRING)
  private Door door;

  @Basic(fetch = FetchType.LAZY)
  @Column(name = "raw_event")
  private String rawEvent;

  @Column(name = "recorded_at")
  private Instant recordedAt;

  @Column(name = "resolved_at")
  private Instant resolvedAt;

  @Column(name = "resolved_by")
  private String resolvedBy;

  @Column(name = "resolution_note")
  private String resolutionNote;

  @ManyToOne(fetch = FetchType.LAZY)
  @JoinColumn(name = "settled_as")
  private Payment settledAs;

  /** For JPA. */
  protected Payment() {}

  /** One that has just been applied to the order of its fact. */
  Payment(String id, PaymentFact fact, Door door, Instant recordedAt) {
    this.id = id;
    this.provider = fact.provider();
    this.providerRef = fact.providerRef();
    this.status = Status.APPLIED;
    this.orderId = fact.orderId();
    this.claimedOrderId = fact.orderId();
    this.amountMinor = fact.amountMinor();
    this.currency = fact.currency();
    this.door = door;
    this.recordedAt = recordedAt;
  }

  /** As much of an applied one as its order shows; JPA knows nothing of it. */
  Payment(ResultSet row) throws SQLException {
    id = row.getString("id");
    provider = row.getString("provider");
    providerRef = row.getString("provider_ref");
    amountMinor = row.getObject("amount_minor", Long.class);
    currency = row.getString("currency");
    recordedAt = row.getTimestamp("recorded_at").toInstant();
    resolvedAt = StoredInstant.of(row.getTimestamp("resolved_at"));
  }

  /** Reads a row of {@link PaymentView#SELECT} into a copy that JPA does not manage. */
  static Payment copyOf(ResultSet row) throws SQLException {
    Payment copy = new Payment(row);
    copy.status = Status.valueOf(row.getString("status"));
    copy.door = Door.valueOf(row.getString("door"));
    copy.sharedRef = row.getString("shared_ref");
    copy.splitId = row.getString("split_id");
    copy.orderId = row.getString("order_id");
    copy.claimedOrderId = row.getString("claimed_order_id");
    copy.namedOrderId = row.getString("named_order_id");
    copy.reason = row.getString("reason");
    copy.resolvedBy = row.getString("resolved_by");
    copy.resolutionNote = row.getString("resolution_note");
    if (row.getString("settled_as") != null) {
      copy.settledAs = new Payment();
      copy.settledAs.id = row.getString("settled_as");
    }
    return copy;
  }

  public boolean isAppliedTo(Order order) {
    return status == Status.APPLIED && order.id().equals(orderId);
  }

  boolean hasAmountOf(PaymentFact fact) {
    return Long.valueOf(fact.amountMinor()).equals(amountMinor) && fact.currency().equals(currency);
  }

  /** Whether a provider's report with this row's reference is of this very money. */
  boolean isRepeatedBy(PaymentFact fact) {
    Payment booked = settledAs == null ? this : settledAs;

    return claim != Claim.MERGED
        && !isDismissedClaim()
        && hasAmountOf(fact)
        && (fact.orderId() == null
            || namedOrderId() == null
            || fact.orderId().equalsIgnoreCase(namedOrderId())
            || fact.orderId().equals(booked.orderId()));
  }

  /** Whether only a shop or an operator is known to have reported the money. */
  boolean isUnconfirmedClaim() {
    return claim == Claim.OPEN || claim == Claim.HELD;
  }

  /**
   * Whether the payment waits only because its message was discarded, and may be reported again.
   */
  public boolean awaitsResending() {
    return status == Status.UNAPPLIED && MESSAGE_DISCARDED.equals(reason);
  }

  /** Whether it has never paid an order, and at most its provider has sent it back. */
  boolean isUndecided() {
    return namedOrderId == null
        && (status == Status.UNAPPLIED
            || (status == Status.REFUNDED && resolvedBy.startsWith(Decision.PROVIDER_PREFIX)));
  }

  boolean isDismissedClaim() {
    return isUnconfirmedClaim() && isResolvedBy(ResolutionAction.DISMISS);
  }

  /** As {@link #isUnconfirmedClaim}, and for older claims, whose confirmation was not recorded. */
  public boolean mayBeUnconfirmedClaim() {
    return claim == null ? !door.keepsRefused() && !isShare() : isUnconfirmedClaim();
  }

  public Claim claim() {
    return claim;
  }

  public void setClaim(Claim state) {
    claim = state;
  }

  /** Replaces a claimed amount. The caller changes the order's balance. */
  void correctAmount(long correctedMinor) {
    amountMinor = correctedMinor;
  }

  /** Whether it came under the reference of another payment, of which it may be a duplicate. */
  public boolean isShare() {
    return sharedRef != null;
  }

  /** Whether its money stands in its shares. */
  public boolean isSplit() {
    return id.equals(splitId);
  }

  /** The id of the payment of whose split it is a share; null for none. */
  public String splitFrom() {
    return isSplit() ? null : splitId;
  }

  public String tenant() {
    return tenant;
  }

  /** Whether it pays this order, or waits in its name; false for null. */
  boolean isFor(String order) {
    return order != null && status != Status.DISMISSED && order.equals(relatedOrderId());
  }

  /** The order that the payment pays or waits for; null for none. */
  public String relatedOrderId() {
    return orderId == null ? claimedOrderId : orderId;
  }

  /** What its provider calls it. */
  String reportedRef() {
    return isShare() ? sharedRef : providerRef;
  }

  public boolean isOfOtherApplication() {
    return status != Status.APPLIED && OTHER_APPLICATION.equals(reason);
  }

  /** Whether the money can be read from it. */
  public boolean isReadable() {
    return !PaymentStore.UNREADABLE_DATA.equals(reason);
  }

  /** The fact, as one that pays the order. */
  public PaymentFact factFor(Order order) {
    return new PaymentFact(provider, providerRef, order.id(), amountMinor, currency);
  }

  /** The fact with what an operator has found, as one that pays the order. */
  public PaymentFact factFor(Order order, FoundData found) {
    return new PaymentFact(
        provider, found.providerRef(), order.id(), found.amountMinor(), found.currency());
  }

  /** Why an operator cannot do this with it now; empty if it can. */
  public Optional<Refusal> refusalTo(ResolutionAction action) {
    // A claim that is too low counts as refunded as soon as that much of the real payment is.
    boolean dismissesClaim = action == ResolutionAction.DISMISS && isUnconfirmedClaim();
    if (status != Status.UNAPPLIED && !(dismissesClaim && status == Status.REFUNDED)) {
      return Optional.of(Refusal.paymentConflict("The payment is " + status + "."));
    }
    if (action == ResolutionAction.DISMISS
        && isReadable()
        && !isUnconfirmedClaim()
        && (!isShare() || splitId != null)) {
      return Optional.of(
          Refusal.paymentConflict("The payment's data is readable, so it cannot be dismissed."));
    }
    return Optional.empty();
  }

  /** What an operator has done with it; empty when none has. */
  Optional<ResolutionAction> resolution() {
    if (resolvedAt == null) {
      return Optional.empty();
    }
    return Optional.of(
        isSplit()
            ? ResolutionAction.SPLIT
            : switch (status) {
              case REFUNDED -> ResolutionAction.REFUND;
              case DISMISSED ->
                  settledAs == null ? ResolutionAction.DISMISS : ResolutionAction.APPLY;
              default -> ResolutionAction.APPLY;
            });
  }

  /** Whether an operator has done this with it. */
  public boolean isResolvedBy(ResolutionAction action) {
    return resolution().filter(action::equals).isPresent();
  }

  /** Whether an operator has applied it as this fact. */
  public boolean isResolvedAs(PaymentFact fact) {
    Payment settled = settledAs == null ? this : settledAs;
    String reference = Nfc.normalize(settled.providerRef);
    return isResolvedBy(ResolutionAction.APPLY)
        && fact.orderId().equals(settled.orderId)
        && (fact.providerRef().equals(reference)
            || fact.withNamedReference().providerRef().equals(reference))
        && settled.hasAmountOf(fact);
  }

  /**
   * Makes it the payment of the order, which is the caller's to settle.
   *
   * @throws IllegalStateException when {@link #refusalTo} would refuse, or it is not readable
   */
  void applyTo(Order order, Decision decision, Instant now) {
    if (!isReadable()) {
      throw new IllegalStateException("unreadable");
    }
    resolve(ResolutionAction.APPLY, Status.APPLIED, decision, now);
    orderId = order.id();
    claimedOrderId = namedOrderId();
    namedOrderId = null;
  }

  /**
   * Notes why the order that it names does not take it. Money in another tenant's provider account
   * no longer names the order, because the order's operators could then refund it.
   */
  void reject(ProblemType problem) {
    reason = problem.code();
    claimedOrderId = problem == OrderProblem.PROVIDER_NOT_ALLOWED ? null : claimedOrderId;
  }

  /** Takes the payment from its order, whose balance the caller changes. It keeps that tenant. */
  void unapply(String reasonCode) {
    namedOrderId = Objects.requireNonNullElse(namedOrderId(), "");
    claimedOrderId = orderId;
    orderId = null;
    reason = reasonCode;
    clearResolution();
  }

  /**
   * Ends it because its money stands in a payment of its own.
   *
   * @throws IllegalStateException when {@link #refusalTo} would refuse
   */
  public void settleAs(Payment settled, Decision decision, Instant now) {
    resolve(ResolutionAction.APPLY, Status.DISMISSED, decision, now);
    settledAs = settled;
  }

  /**
   * Ends it without an order: refunded, dismissed or split.
   *
   * @throws IllegalStateException when {@link #refusalTo} would refuse
   */
  public void end(ResolutionAction action, Decision decision, Instant now) {
    Status end =
        switch (action) {
          case REFUND -> Status.REFUNDED;
          case DISMISS, SPLIT -> Status.DISMISSED;
          case APPLY -> throw new IllegalStateException("it needs an order");
        };
    resolve(action, end, decision, now);
    splitId = action == ResolutionAction.SPLIT ? id : splitId;
  }

  /**
   * Lets it wait for an operator again, since the money that was sent back has not arrived.
   *
   * @throws IllegalStateException when it was not sent back
   */
  public void reopen() {
    if (status != Status.REFUNDED) {
      throw new IllegalStateException("it is " + status);
    }
    clearResolution();
  }

  void clearResolution() {
    status = Status.UNAPPLIED;
    resolvedAt = null;
    resolvedBy = null;
    resolutionNote = null;
  }

  private void resolve(ResolutionAction action, Status end, Decision decision, Instant now) {
    Optional<Refusal> refusal = refusalTo(action);
    if (refusal.isPresent()) {
      throw new IllegalStateException(refusal.get().toString());
    }
    status = end;
    resolvedAt = now;
    resolvedBy = decision.operator();
    resolutionNote = decision.note();
  }

  public String id() {
    return id;
  }

  Status status() {
    return status;
  }

  public String orderId() {
    return orderId;
  }

  public String provider() {
    return provider;
  }

  String providerRef() {
    return providerRef;
  }

  /** Null when it is not readable. */
  public Long amountMinor() {
    return amountMinor;
  }

  public String currency() {
    return currency;
  }

  /** The order that an unapplied payment has left, or else the one that its sender named. */
  public String claimedOrderId() {
    return claimedOrderId;
  }

  /** The order that the sender named; null for none. */
  public String namedOrderId() {
    return namedOrderId == null ? claimedOrderId : namedOrderId.isEmpty() ? null : namedOrderId;
  }

  /** The order that the payment has left; null for none. */
  String formerOrderId() {
    return namedOrderId == null || orderId != null ? null : claimedOrderId;
  }

  public String reason() {
    return reason;
  }

  public Door door() {
    return door;
  }

  String rawEvent() {
    return rawEvent;
  }

  /** When it settled its order: at once, or by an operator's decision. */
  Instant appliedAt() {
    return resolvedAt == null ? recordedAt : resolvedAt;
  }

  Instant recordedAt() {
    return recordedAt;
  }

  Instant resolvedAt() {
    return resolvedAt;
  }

  String resolvedBy() {
    return resolvedBy;
  }

  String resolutionNote() {
    return resolutionNote;
  }

  /** Null unless an operator has found its data. */
  Payment settledAs() {
    return settledAs;
  }
}
