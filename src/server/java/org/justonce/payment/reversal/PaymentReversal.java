package org.justonce.payment.reversal;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.reversal.PaymentReversalFact.Kind;
import org.justonce.payment.reversal.PaymentReversalFact.State;
import org.justonce.text.Sha256;

/** A booked refund or dispute of a payment. */
@Entity
@Table(name = "money_back")
public class PaymentReversal {
  private static final int MAX_HISTORY_LENGTH = 4000;
  private static final int LONGEST_KEPT_REFERENCE = 200;

  @Id private String id;

  @Column(name = "order_id")
  private String orderId;

  @Column(name = "kind")
  @Enumerated(EnumType.STRING)
  private Kind kind;

  @Column(name = "provider")
  private String provider;

  /** The provider's id of this refund or dispute. */
  @Column(name = "back_ref")
  private String reference;

  /** The provider's reference of the original payment. */
  @Column(name = "provider_ref")
  private String providerRef;

  @Column(name = "amount_minor")
  private long amountMinor;

  private String currency;

  @Enumerated(EnumType.STRING)
  private State state;

  @Column(name = "told_at")
  private Instant reportedAt;

  /** The id of our refund request, if the provider's report names one. */
  @Column(name = "refund_id")
  private String refundId;

  @Column(name = "provider_time")
  private Instant providerTime; // The provider's timestamp of its latest report; may be null.

  @Column(name = "due_by")
  private Instant evidenceDueBy;

  private String reason;

  /**
   * The earlier states and amounts, such as {@code OPEN:500 WON:500}, and the deferred retractions;
   * null for none.
   */
  @Column(name = "former_states")
  private String formerStates;

  /** For JPA. */
  protected PaymentReversal() {}

  /** Whether the reversal is booked on this order alone or, for null, on no single order. */
  public boolean isBookedOn(String someOrderId) {
    return Objects.equals(orderId, someOrderId);
  }

  /** Whether it reverses this payment, and is booked on no order. */
  public boolean isUnassignedOf(PaymentFact payment) {
    return orderId == null && providerRef.equals(payment.providerRef());
  }

  public String id() {
    return id;
  }

  public String reference() {
    return reference;
  }

  /** Sets the provider's id of a refund that an operator recorded without one. */
  public void setReference(String newReference) {
    reference = newReference;
  }

  /**
   * Fails a refund that an operator has recorded wrongly. Its reference is changed, so that the
   * true refund can have it.
   *
   * @return the failure, under the old reference
   */
  public PaymentReversalFact withdraw(String reasonCode) {
    rememberState();
    state = State.FAILED;
    reason = reasonCode;
    PaymentReversalFact failure = toFact();
    reference =
        prefixOf(reference, PaymentReversalFact.WITHDRAWN) + id.substring(id.lastIndexOf('-') + 1);
    return failure;
  }

  /** How a reference begins that is derived from this one. A long one is hashed, to leave room. */
  public static String prefixOf(String reference, String marker) {
    return (reference.length() > LONGEST_KEPT_REFERENCE ? Sha256.hex(reference) : reference)
        + marker;
  }

  /** Gives its events other ids than those of a withdrawn refund with this reference and amount. */
  public void rememberWithdrawnRefund() {
    remember("%s:%d %s:%d".formatted(State.DONE, amountMinor, State.FAILED, amountMinor));
  }

  /** The reversal's current state, in the form of a provider's report. */
  public PaymentReversalFact toFact() {
    PaymentReversalFact.Change change =
        Stream.of(PaymentReversalFact.Change.values())
            .filter(candidate -> candidate.state() == state)
            .findFirst()
            .orElseThrow();
    return new PaymentReversalFact(
        change,
        new PaymentFact(provider, providerRef, orderId, amountMinor, currency),
        reference,
        refundId,
        new PaymentReversalFact.Details(providerTime, evidenceDueBy, reason));
  }

  /** Applies a report unless it is stale; returns whether the state or amount changed. */
  public boolean update(PaymentReversalFact fact) {
    if (isStale(fact)) {
      return false;
    }
    long reportedMinor =
        currency.equals(fact.payment().currency()) ? fact.payment().amountMinor() : amountMinor;
    boolean isChanged = fact.change().state() != state || reportedMinor != amountMinor;
    PaymentReversalFact.Details details = fact.details();
    if (isChanged) {
      rememberState();
    }
    state = fact.change().state();
    amountMinor = reportedMinor;
    providerTime = details.occurredAt() == null ? providerTime : details.occurredAt();
    evidenceDueBy = details.dueBy() == null ? evidenceDueBy : details.dueBy();
    if (details.reason() != null || PaymentReversalFact.REINSTATED.equals(reason)) {
      reason = details.reason();
    }
    return isChanged;
  }

  /**
   * Whether the provider reports a failed refund as made, with a later timestamp than anything that
   * is known of it. Such a report is no late delivery, so it must not be dropped like one.
   */
  public boolean isContradictedBy(PaymentReversalFact fact) {
    Instant time = fact.details().occurredAt();
    return state == State.FAILED
        && fact.change().state() == State.DONE
        && time != null
        && time.isAfter(Objects.requireNonNullElse(providerTime, reportedAt));
  }

  /**
   * Events come in any order. A failed refund stays failed, and a decided dispute does not open
   * again. Otherwise the later provider timestamp wins, and at equal timestamps the reversed amount
   * may not grow. Without timestamps the last event to arrive wins.
   */
  private boolean isStale(PaymentReversalFact fact) {
    State reported = fact.change().state();
    boolean wasUndecided = state.isUndecided(reason);
    boolean isUndecided = reported.isUndecided(fact.details().reason());
    if (state == State.FAILED || (isUndecided && !wasUndecided)) {
      return true;
    }
    Instant time = fact.details().occurredAt();
    if (time == null || providerTime == null || (wasUndecided && !isUndecided)) {
      return false;
    }
    return time.equals(providerTime)
        ? reported != State.WON && fact.payment().amountMinor() > reversedMinor()
        : time.isBefore(providerTime);
  }

  /**
   * How often the reversal had its current state and amount before. This distinguishes the two
   * losses of a dispute that is lost, won, and lost again.
   */
  public int earlierOccurrences() {
    return formerStates == null
        ? 0
        : Collections.frequency(List.of(formerStates.split(" ", -1)), stateAndAmount());
  }

  public int earlierChanges() {
    return formerStates == null ? 0 : formerStates.split(" ", -1).length;
  }

  /** Adds the current state to the earlier ones, so that its next event has another id. */
  public void rememberState() {
    remember(stateAndAmount());
  }

  /** Notes a share that has left an order without an event for its shop. */
  public void deferRetraction(String formerOrderId, long shareMinor) {
    remember(formerOrderId + ":" + shareMinor);
  }

  /** Returns the share that {@link #deferRetraction} has noted for the order, or 0. */
  public long removeDeferredRetraction(String formerOrderId) {
    Matcher entry =
        Pattern.compile(formerOrderId + ":(\\d+)").matcher(String.valueOf(formerStates));
    if (!entry.find()) {
      return 0;
    }
    long shareMinor = Long.parseLong(entry.group(1));
    formerStates = entry.replaceAll("RETURNED"); // Event ids depend on the number of entries.
    return shareMinor;
  }

  private void remember(String entry) {
    String history = formerStates == null ? entry : formerStates + " " + entry;
    formerStates = history.substring(Math.max(0, history.length() - MAX_HISTORY_LENGTH));
  }

  private String stateAndAmount() {
    return state + ":" + amountMinor;
  }

  public long amountMinor() {
    return amountMinor;
  }

  /** The amount that is refunded or disputed; 0 for a failed refund or a won dispute. */
  public long reversedMinor() {
    return state == State.WON || state == State.FAILED ? 0 : amountMinor;
  }
}
