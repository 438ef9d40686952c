package org.justonce.payment.receipt;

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
import java.sql.Timestamp;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.justonce.business.Refusal;
import org.justonce.node.json.Nfc;
import org.justonce.payment.Decision;
import org.justonce.payment.Door;
import org.justonce.payment.JournalMarks;
import org.justonce.payment.PaymentConfirmation;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.PaymentProblem;
import org.justonce.payment.ResolutionAction;
import org.justonce.platform.ProblemType;
import org.justonce.platform.SqlChange;
import org.justonce.sql.Identifiers;
import org.justonce.sql.StoredInstant;
import org.justonce.text.Sha256;

/**
 * One row of a {@link Receipt}. A plain payment is a single row, which is applied to its order.
 *
 * <pre>
 * status     orderId  may become                         holds money
 * APPLIED    set      UNAPPLIED                          yes
 * UNAPPLIED  null     APPLIED, REFUNDED or DISMISSED     yes
 * REFUNDED   null     UNAPPLIED or DISMISSED             yes, but it has gone back
 * DISMISSED  null     APPLIED, if it is reported again   no
 * </pre>
 *
 * <p>A row that is not applied has a reason, and may have an {@code intendedOrderId}, whose tenant
 * owns it. A dismissed row was split into further rows, was replaced by the row {@code settledAs},
 * or was never received. {@code resolvedBy} notes who has changed the status after the insert.
 *
 * <p>Other packages can only read a payment. They change it through its {@link LockedReceipt}.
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
    /** It is a duplicate, was never received, or has been split. */
    DISMISSED
  }

  /** The reason of an unapplied payment that belongs to somebody else on the same account. */
  public static final String OTHER_APPLICATION = "other-application";

  /** The reason of an unapplied payment that names no order, or an unknown one. */
  private static final String NO_ORDER = "order-not-found";

  /** The reason of a split's share, between its insert and being applied to its order. */
  public static final String SHARE = "split";

  /** The reason of the share that a split has left over. */
  public static final String REMAINDER = "split-remainder";

  /** The reason of a payment that an operator has taken from its order. */
  public static final String ALLOCATION_REVERSED = "allocation-reversed";

  /** The reason of a payment whose dead letter an operator has discarded. */
  public static final String MESSAGE_DISCARDED = "message-discarded";

  /** The reason of a provider's event from which no reference or amount could be read. */
  public static final String UNREADABLE_DATA = "unreadable-data";

  private static final int LONGEST_KEPT_REFERENCE = 200;

  @Id private String id;

  /** The id of the receipt's first row; null in that row, and in rows that 1.1.0 wrote. */
  @Column(name = "receipt_id")
  private String receiptId;

  private String provider;

  @Column(name = "provider_ref")
  private String providerRef;

  /** The provider's reference, if another row has it already. This row's own is then generated. */
  @Column(name = "shared_ref")
  private String sharedRef;

  /** In a split payment and its shares: the id of the split payment. Otherwise null. */
  @Column(name = "split_id")
  private String splitId;

  /**
   * If it was unapplied on arrival: its recorder's tenant, or the provider's only one. May be null.
   */
  private String tenant;

  @Enumerated(EnumType.STRING)
  private Status status;

  @Column(name = "order_id")
  private String orderId;

  @Column(name = "claimed_order_id")
  private String intendedOrderId;

  /**
   * If a payment that named order A is taken from order B, it waits for B. This field then keeps A
   * ("" if it named none), so that a repeat of its report is recognised. Otherwise it is null.
   */
  @Column(name = "named_order_id")
  private String savedNamedOrderId;

  /** Null for a provider's report, and for any payment that release 1.1.0 or earlier recorded. */
  @Column(name = "claim")
  @Enumerated(EnumType.STRING)
  private PaymentConfirmation confirmation;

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

  /** See {@link ReceiptPart#dueAgainUntil}. */
  @Column(name = "due_again_until")
  private Instant dueAgainUntil;

  @ManyToOne(fetch = FetchType.LAZY)
  @JoinColumn(name = "settled_as")
  private Payment settledAs;

  /** For JPA. */
  protected Payment() {}

  /**
   * Creates a payment that is not stored yet.
   *
   * @param fact has no reference and no currency if the provider's event was unreadable
   * @param reason why the payment is unapplied; null if it is applied to the fact's order
   */
  Payment(PaymentFact fact, String reason, Door channel, Instant recordedAt) {
    boolean isApplied = reason == null;
    this.id = Identifiers.next();
    this.provider = fact.provider();
    this.providerRef = fact.providerRef();
    this.status = isApplied ? Status.APPLIED : Status.UNAPPLIED;
    this.orderId = isApplied ? fact.orderId() : null;
    this.intendedOrderId = fact.orderId();
    this.confirmation = !channel.isFromProvider() ? PaymentConfirmation.OPEN : null;
    this.amountMinor = fact.currency() == null ? null : fact.amountMinor();
    this.currency = fact.currency();
    this.reason = reason;
    this.door = channel;
    this.recordedAt = recordedAt;
  }

  /** Creates an unapplied payment that an operator records without an order. */
  static Payment recordedWithoutOrder(PaymentFact fact) {
    Payment row = new Payment(fact, NO_ORDER, Door.OPERATOR, StoredInstant.now());
    row.id = fact.derivedId();
    return row;
  }

  /** Creates a provider's further report under a reference that the receipt has, as unapplied. */
  static Payment furtherReport(String receiptId, PaymentFact report, Door channel) {
    String reason = PaymentProblem.PAYMENT_REFERENCE_USED.code();
    Payment row = new Payment(report, reason, channel, StoredInstant.now());
    row.receiptId = receiptId;
    row.sharedRef = report.providerRef();
    return row;
  }

  /**
   * Creates an unapplied share. It has this payment's timestamp, so that the daily totals do not
   * change.
   */
  Payment newShare(Payment firstRow, String forOrderId, long shareMinor, String reasonCode) {
    PaymentFact fact = new PaymentFact(firstRow.provider(), null, forOrderId, shareMinor, currency);
    Payment share = new Payment(fact, reasonCode, Door.OPERATOR, recordedAt);
    share.receiptId = firstRow.id();
    share.sharedRef = firstRow.providerRef();
    share.splitId = id;
    share.confirmation = isUnconfirmed() ? PaymentConfirmation.OPEN : null;
    return share;
  }

  /**
   * Gives a new further row its generated reference. A long one is hashed, to leave room for the
   * number.
   */
  Payment numbered(int number) {
    providerRef =
        (sharedRef.length() > LONGEST_KEPT_REFERENCE ? Sha256.hex(sharedRef) : sharedRef)
            + "#share-"
            + number;
    return this;
  }

  /** The statement that inserts a new payment. One that is applied counts as journaled. */
  SqlChange insert(String soleTenant, String event) {
    return SqlChange.of(
        """
        INSERT INTO payment (id, receipt_id, provider, provider_ref, shared_ref, split_id, status, order_id,
          claimed_order_id, claim, amount_minor, currency, reason, door, recorded_at, tenant, raw_event, journaled_as)
        VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)""",
        id,
        receiptId,
        provider,
        providerRef,
        sharedRef,
        splitId,
        status.name(),
        orderId,
        intendedOrderId,
        Objects.toString(confirmation, null),
        amountMinor,
        currency,
        reason,
        door.name(),
        Timestamp.from(recordedAt),
        soleTenant,
        event,
        orderId == null ? null : JournalMarks.appliedTo(orderId));
  }

  /** Reads the fields that an order's view shows, into a copy that JPA does not manage. */
  public Payment(ResultSet row) throws SQLException {
    id = row.getString("id");
    provider = row.getString("provider");
    providerRef = row.getString("provider_ref");
    amountMinor = row.getObject("amount_minor", Long.class);
    currency = row.getString("currency");
    recordedAt = row.getTimestamp("recorded_at").toInstant();
    resolvedAt = StoredInstant.of(row.getTimestamp("resolved_at"));
  }

  /** Reads a row of {@link PaymentView#SELECT} into a copy that JPA does not manage. */
  public static Payment copyOf(ResultSet row) throws SQLException {
    Payment copy = new Payment(row);
    copy.receiptId = row.getString("receipt_id");
    copy.tenant = row.getString("tenant");
    copy.confirmation =
        Optional.ofNullable(row.getString("claim")).map(PaymentConfirmation::valueOf).orElse(null);
    copy.status = Status.valueOf(row.getString("status"));
    copy.door = Door.valueOf(row.getString("door"));
    copy.sharedRef = row.getString("shared_ref");
    copy.splitId = row.getString("split_id");
    copy.orderId = row.getString("order_id");
    copy.intendedOrderId = row.getString("claimed_order_id");
    copy.savedNamedOrderId = row.getString("named_order_id");
    copy.reason = row.getString("reason");
    copy.resolvedBy = row.getString("resolved_by");
    copy.resolutionNote = row.getString("resolution_note");
    copy.dueAgainUntil = StoredInstant.of(row.getTimestamp("due_again_until"));
    if (row.getString("settled_as") != null) {
      copy.settledAs = new Payment();
      copy.settledAs.id = row.getString("settled_as");
    }
    return copy;
  }

  public boolean isAppliedTo(String someOrderId) {
    return status == Status.APPLIED && someOrderId.equals(orderId);
  }

  /** Whether the row is a part of its receipt: it has an amount, and is not dismissed. */
  public boolean holdsMoney() {
    return isReadable() && status != Status.DISMISSED;
  }

  public boolean hasAmountOf(PaymentFact fact) {
    return Long.valueOf(fact.amountMinor()).equals(amountMinor) && fact.currency().equals(currency);
  }

  /** Whether a provider's report with this row's reference is of this very money. */
  public boolean isRepeatedBy(PaymentFact fact) {
    Payment booked = settledAs == null ? this : settledAs;
    return confirmation != PaymentConfirmation.MERGED
        && !isDismissedAsUnconfirmed()
        && hasAmountOf(fact)
        && (fact.orderId() == null
            || namedOrderId() == null
            || fact.orderId().equalsIgnoreCase(namedOrderId())
            || fact.orderId().equals(booked.orderId()));
  }

  /** Whether only a shop or an operator is known to have reported the money. */
  public boolean isUnconfirmed() {
    return confirmation == PaymentConfirmation.OPEN || confirmation == PaymentConfirmation.HELD;
  }

  /** Whether it is unapplied only because an operator has discarded its dead letter. */
  public boolean isDiscarded() {
    return status == Status.UNAPPLIED && MESSAGE_DISCARDED.equals(reason);
  }

  /** Whether it has never paid an order, and is unapplied or was refunded by its provider. */
  public boolean isUndecided() {
    return savedNamedOrderId == null
        && (status == Status.UNAPPLIED
            || (status == Status.REFUNDED && resolvedBy.startsWith(Decision.PROVIDER_PREFIX)));
  }

  public boolean isDismissedAsUnconfirmed() {
    return isUnconfirmed() && isResolvedBy(ResolutionAction.DISMISS);
  }

  /**
   * Whether it is unconfirmed, and its shares or a copy have taken its place. An operator may have
   * dismissed those since.
   */
  public boolean isReplacedAsUnconfirmed() {
    return isUnconfirmed() && status == Status.DISMISSED && !isDismissedAsUnconfirmed();
  }

  /**
   * As {@link #isUnconfirmed}, but also true for a shop's payment of release 1.1.0, which stored no
   * confirmations. Such a payment can be confirmed or merged, but is not corrected automatically.
   */
  public boolean lacksProviderReport() {
    return confirmation == null ? !door.isFromProvider() && !hasGeneratedRef() : isUnconfirmed();
  }

  public PaymentConfirmation confirmation() {
    return confirmation;
  }

  void setConfirmation(PaymentConfirmation state) {
    confirmation = state;
  }

  /** Replaces an unconfirmed amount. The caller changes the order's balance. */
  void correctAmount(long correctedMinor) {
    amountMinor = correctedMinor;
  }

  /** Whether it is a split's share or a further report, with a reference such as tx-1#share-2. */
  public boolean hasGeneratedRef() {
    return sharedRef != null;
  }

  /** Whether an operator has split the payment, so that its shares hold the money. */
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

  /** Whether it pays this order, or is unapplied and meant for it; false for null. */
  public boolean isFor(String order) {
    return order != null && status != Status.DISMISSED && order.equals(relatedOrderId());
  }

  /** The order that the payment pays or waits for; null for none. */
  public String relatedOrderId() {
    return orderId == null ? intendedOrderId : orderId;
  }

  /** The reference by which the provider knows the payment. */
  public String reportedRef() {
    return hasGeneratedRef() ? sharedRef : providerRef;
  }

  public boolean isOfOtherApplication() {
    return status != Status.APPLIED && OTHER_APPLICATION.equals(reason);
  }

  /** Whether the reference and amount are known. */
  public boolean isReadable() {
    return !UNREADABLE_DATA.equals(reason);
  }

  /** Returns the payment as a report that names this order. */
  public PaymentFact factFor(String someOrderId) {
    return new PaymentFact(provider, providerRef, someOrderId, amountMinor, currency);
  }

  /** Why the payment's status does not allow this action; empty if it does. */
  public Optional<Refusal> rejectionOf(ResolutionAction action) {
    // If an unconfirmed amount is too low, a partial refund of the real payment makes it REFUNDED.
    boolean dismissesUnconfirmed = action == ResolutionAction.DISMISS && isUnconfirmed();
    if (status != Status.UNAPPLIED && !(dismissesUnconfirmed && status == Status.REFUNDED)) {
      return Optional.of(PaymentProblem.conflict("The payment is " + status + "."));
    }
    boolean isFurtherReport = hasGeneratedRef() && splitId == null;
    boolean mayBeNoMoney = !isReadable() || isUnconfirmed() || isFurtherReport;
    if (action == ResolutionAction.DISMISS && !mayBeNoMoney) {
      return Optional.of(
          PaymentProblem.conflict("The payment's data is readable, so it cannot be dismissed."));
    }
    return Optional.empty();
  }

  /** What was decided about it after its insert; empty if nothing was. */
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

  /** Whether this action was the last decision about it. */
  public boolean isResolvedBy(ResolutionAction action) {
    return resolution().filter(action::equals).isPresent();
  }

  /** Whether an operator has applied it with the order, reference and amount of this report. */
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
   * @throws IllegalStateException if {@link #rejectionOf} does not allow it, or it is not readable
   */
  void applyTo(String paidOrderId, Decision decision, Instant now) {
    if (!isReadable()) {
      throw new IllegalStateException("unreadable");
    }
    resolve(ResolutionAction.APPLY, Status.APPLIED, decision, now);
    orderId = paidOrderId;
    intendedOrderId = namedOrderId();
    savedNamedOrderId = null;
  }

  /**
   * Notes why the order that it names does not take it. Money in another tenant's provider account
   * no longer names the order, because the order's operators could then refund it.
   */
  void reject(ProblemType problem) {
    reason = problem.code();
    intendedOrderId = problem == PaymentProblem.PROVIDER_NOT_ALLOWED ? null : intendedOrderId;
  }

  /** Takes the payment from its order, which becomes its intended one, and changes no balance. */
  void unapply(String reasonCode) {
    savedNamedOrderId = Objects.requireNonNullElse(namedOrderId(), "");
    intendedOrderId = orderId;
    orderId = null;
    reason = reasonCode;
    clearResolution();
  }

  /**
   * Dismisses the payment because another row holds its money. That row may be left unnamed (null).
   *
   * @throws IllegalStateException if {@link #rejectionOf} does not allow it
   */
  void dismissFor(Payment settled, Decision decision, Instant now) {
    resolve(ResolutionAction.APPLY, Status.DISMISSED, decision, now);
    settledAs = settled;
  }

  /**
   * Ends it without an order: refunded, dismissed or split.
   *
   * @throws IllegalStateException if {@link #rejectionOf} does not allow it
   */
  void end(ResolutionAction action, Decision decision, Instant now) {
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
   * Makes it unapplied again, if it was refunded.
   *
   * @throws IllegalStateException if it is applied or dismissed
   */
  void reopen() {
    if (status != Status.REFUNDED && status != Status.UNAPPLIED) {
      throw new IllegalStateException("it is " + status);
    }
    clearResolution();
  }

  /** Makes a record unapplied with a new amount. No other row may hold its money. */
  void recordAgain(long newMinor) {
    clearResolution();
    amountMinor = newMinor;
    splitId = isSplit() ? null : splitId;
    settledAs = null;
  }

  private void clearResolution() {
    status = Status.UNAPPLIED;
    resolvedAt = null;
    resolvedBy = null;
    resolutionNote = null;
  }

  private void resolve(ResolutionAction action, Status end, Decision decision, Instant now) {
    Optional<Refusal> rejection = rejectionOf(action);
    if (rejection.isPresent()) {
      throw new IllegalStateException(rejection.get().toString());
    }
    status = end;
    resolvedAt = now;
    resolvedBy = decision.operator();
    resolutionNote = decision.note();
  }

  public String id() {
    return id;
  }

  public Status status() {
    return status;
  }

  public String orderId() {
    return orderId;
  }

  public String provider() {
    return provider;
  }

  public String providerRef() {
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
  public String intendedOrderId() {
    return intendedOrderId;
  }

  /** The order that the sender named; null for none. */
  public String namedOrderId() {
    return savedNamedOrderId == null
        ? intendedOrderId
        : savedNamedOrderId.isEmpty() ? null : savedNamedOrderId;
  }

  /** The order that the payment has left; null for none. */
  public String formerOrderId() {
    return savedNamedOrderId == null || orderId != null ? null : intendedOrderId;
  }

  public String reason() {
    return reason;
  }

  public Door channel() {
    return door;
  }

  String rawEvent() {
    return rawEvent;
  }

  /** When it settled its order: at once, or by an operator's decision. */
  public Instant appliedAt() {
    return resolvedAt == null ? recordedAt : resolvedAt;
  }

  public Instant dueAgainUntil() {
    return dueAgainUntil;
  }

  void setDueAgainUntil(Instant lastReversedAt) {
    dueAgainUntil = lastReversedAt;
  }

  public Instant recordedAt() {
    return recordedAt;
  }

  public Instant resolvedAt() {
    return resolvedAt;
  }

  public String resolvedBy() {
    return resolvedBy;
  }

  String resolutionNote() {
    return resolutionNote;
  }

  /** The id of the row that holds this row's money instead; null for none. */
  public String settledAsId() {
    return settledAs == null ? null : settledAs.id();
  }

  public String receiptId() {
    return receiptId;
  }

  void setReceiptId(String firstRowId) {
    receiptId = firstRowId;
  }
}
