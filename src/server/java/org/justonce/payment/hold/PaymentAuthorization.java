package org.justonce.payment.hold;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.PaymentProblem;

/**
 * An authorization hold: money that a provider holds for an order. It is captured once, released,
 * or expires. A capture that fails leaves it held, and a capture that the provider reports is
 * accepted in any status. A hold is changed under the lock of its order.
 *
 * <p>An <em>untracked</em> hold has ended without belonging to an order here, for example because a
 * restore has lost the order. It is stored only to tell its release from a refund. It has the empty
 * order id, and is changed under its own lock. If it was captured, the held amount is unknown.
 */
@Entity
@Table(name = "payment_authorization")
public class PaymentAuthorization {

  /** The release reason when the hold's capture deadline has passed. */
  public static final String EXPIRED = "expired";

  /** The release reason when the order already has another hold. */
  public static final String SECOND_AUTHORIZATION = "second-authorization";

  /** No provider is known to hold money for longer. */
  private static final Duration MAX_HOLD_TIME = Duration.ofDays(31);

  /** A due time that is in the past on every node's clock. */
  private static final Instant IMMEDIATELY = Instant.EPOCH;

  @Id private String id;

  @Column(name = "order_id")
  private String orderId;

  private String provider;

  /** The provider's id of the hold. */
  @Column(name = "provider_ref")
  private String providerRef;

  /** The provider's id of the hosted checkout page; null if unknown. */
  @Column(name = "page_id")
  private String pageId;

  /** The provider's id of the captured payment; initially the id of the hold. */
  @Column(name = "payment_ref")
  private String paymentRef;

  /** The id of the refund by which the provider reports the release; null if none is known. */
  @Column(name = "release_ref")
  private String releaseRef;

  /** When the provider confirmed {@code releaseRef}; null until then. */
  @Column(name = "release_confirmed_at")
  private Instant releaseConfirmedAt;

  @Enumerated(EnumType.STRING)
  private AuthorizationStatus status;

  @Column(name = "amount_minor")
  private long amountMinor;

  private String currency;

  @Column(name = "capture_before")
  private Instant captureBefore;

  @Column(name = "capture_minor")
  private Long captureMinor;

  @Column(name = "failed_captures")
  private int failedCaptures;

  /** How often the capture's idempotency key was replaced. */
  @Column(name = "key_number")
  private int keyNumber;

  private String reason;

  /** 1 once the hold has been its order's current hold, and events about it are published. */
  private int announced;

  @Column(name = "recorded_at")
  private Instant recordedAt;

  @Column(name = "sent_at")
  private Instant sentAt; // When the current capture or release was first sent; null if unsent.

  /**
   * When the provider is next called, to look up, capture or release the hold, or to confirm its
   * release.
   */
  @Column(name = "due_at")
  private Instant dueAt;

  @Column(name = "ended_at")
  private Instant endedAt;

  /** For JPA. */
  protected PaymentAuthorization() {}

  /** Creates a hold with the status {@code HELD}, whose first lookup is due immediately. */
  PaymentAuthorization(String id, AuthorizationFact fact, Instant now) {
    this.id = id;
    orderId = fact.payment().orderId();
    provider = fact.payment().provider();
    providerRef = fact.payment().providerRef();
    paymentRef = providerRef;
    amountMinor = fact.payment().amountMinor();
    currency = fact.payment().currency();
    pageId = fact.pageId();
    captureBefore = fact.captureBefore();
    recordedAt = now;
    status = AuthorizationStatus.HELD;
    dueAt = IMMEDIATELY;
  }

  /** Copies the page id and the capture deadline from a later report, if it has them. */
  public void updateFrom(AuthorizationFact fact) {
    pageId = pageId == null ? fact.pageId() : pageId;
    captureBefore = fact.captureBefore() == null ? captureBefore : fact.captureBefore();
  }

  public void markAttachedToOrder() {
    announced = 1;
    transitionTo(AuthorizationStatus.HELD, null, null);
  }

  public void beginCapture(long amountToCaptureMinor) {
    transitionTo(AuthorizationStatus.CAPTURING, amountToCaptureMinor, null);
  }

  /** Records the provider's proof that nothing was captured. The idempotency key is replaced. */
  public void failCapture(String reasonCode) {
    failedCaptures++;
    keyNumber++;
    transitionTo(AuthorizationStatus.HELD, null, reasonCode);
  }

  public void beginRelease(String reasonCode) {
    transitionTo(AuthorizationStatus.RELEASING, null, reasonCode);
  }

  private void transitionTo(AuthorizationStatus next, Long minor, String reasonCode) {
    if (!status.isActive()) {
      throw new IllegalStateException("it is " + status);
    }
    status = next;
    captureMinor = minor;
    reason = reasonCode;
    sentAt = null;
    dueAt = IMMEDIATELY;
  }

  /** Replaces an idempotency key for which the provider only replays an error. */
  public void rotateIdempotencyKey() {
    keyNumber++;
    sentAt = null;
  }

  public void markSent(Instant now) {
    sentAt = sentAt == null ? now : sentAt;
  }

  /** Schedules the next lookup for this time, or for the hold's expiry if that is earlier. */
  public void scheduleLookup(Instant time) {
    dueAt = is(AuthorizationStatus.HELD) && expiresAt().isBefore(time) ? expiresAt() : time;
  }

  /** Sets the capture's reference, which may differ from the hold's, and its time or null. */
  public void setCaptureDetails(String reference, Instant capturedAt) {
    paymentRef = reference;
    endedAt = capturedAt;
  }

  /** Records the capture. Its reason says if the provider took another amount than we requested. */
  public void markCaptured(long minor, Instant now) {
    boolean isAsRequested = captureMinor == null || captureMinor == minor;
    captureMinor = minor;
    end(
        AuthorizationStatus.CAPTURED,
        isAsRequested ? null : PaymentProblem.AMOUNT_MISMATCH.code(),
        Objects.requireNonNullElse(endedAt, now));
  }

  /** Ends the hold without a capture. A release that was begun keeps its reason. */
  public void end(boolean isCancelled, Instant now) {
    String reasonCode =
        is(AuthorizationStatus.RELEASING) ? reason : isCancelled ? "cancelled" : EXPIRED;
    captureMinor = null;
    end(
        reasonCode.equals(EXPIRED) ? AuthorizationStatus.LAPSED : AuthorizationStatus.RELEASED,
        reasonCode,
        now);
  }

  private void end(AuthorizationStatus finalStatus, String reasonCode, Instant now) {
    status = finalStatus;
    reason = reasonCode;
    dueAt = null;
    endedAt = now;
  }

  public boolean is(AuthorizationStatus expected) {
    return status == expected;
  }

  /** Whether the payment has the reference of this hold or of its capture. */
  public boolean matches(PaymentFact payment) {
    return provider.equals(payment.provider())
        && (providerRef.equals(payment.providerRef()) || paymentRef.equals(payment.providerRef()));
  }

  /** Whether a shop that reports this payment means the hold: it may know only the page's id. */
  public boolean isMeantBy(PaymentFact payment) {
    return matches(payment) || isFromCheckout(payment.provider(), payment.providerRef());
  }

  /** Whether this hold came from the hosted checkout page with this id; false for null. */
  public boolean isFromCheckout(String providerName, String checkoutId) {
    return provider.equals(providerName)
        && checkoutId != null
        && (checkoutId.equals(pageId) || checkoutId.equals(providerRef));
  }

  public boolean hasAmount(long totalMinor, String orderCurrency) {
    return amountMinor == totalMinor && currency.equals(orderCurrency);
  }

  public boolean hasCaptureAmount(long amountToCaptureMinor) {
    return captureMinor != null && captureMinor == amountToCaptureMinor;
  }

  /** Whether the hold waits to be released only because its order had another hold. */
  public boolean isUnreleasedDuplicate() {
    return SECOND_AUTHORIZATION.equals(reason)
        && is(AuthorizationStatus.RELEASING)
        && sentAt == null;
  }

  /** Whether the status and idempotency key are the same as in this snapshot. */
  public boolean isUnchangedSince(AuthorizationSnapshot snapshot) {
    return is(snapshot.status()) && keyNumber == snapshot.keyNumber();
  }

  public boolean wasAttachedToOrder() {
    return announced == 1;
  }

  /** Whether a capture was sent, so that the provider may have taken the money. */
  public boolean isCaptureSent() {
    return is(AuthorizationStatus.CAPTURING) && sentAt != null;
  }

  public Instant expiresAt() {
    return captureBefore == null ? recordedAt.plus(MAX_HOLD_TIME) : captureBefore;
  }

  String releaseRef() {
    return releaseRef;
  }

  /**
   * Takes a refund of the ended hold's uncaptured amount for its release. If the captured money
   * could have paid that refund, its time decides, until the provider has been asked.
   */
  void matchRelease(String reference, long refundMinor, Instant refundedAt) {
    if (isUntracked()) {
      matchUntrackedRelease(reference);
      return;
    }
    long capturedMinor = Objects.requireNonNullElse(captureMinor, 0L);
    if (status.isActive()
        || releaseConfirmedAt != null
        || refundMinor != amountMinor - capturedMinor) {
      return;
    }
    boolean mayBeRealRefund = refundMinor <= capturedMinor;
    boolean isAtCapture =
        Duration.between(refundedAt, endedAt).abs().compareTo(AuthorizationStore.RELEASE_WINDOW)
            <= 0;
    if (releaseRef == null && (isAtCapture || !mayBeRealRefund)) {
      releaseRef = reference;
    }
    dueAt = mayBeRealRefund ? IMMEDIATELY : null;
  }

  /** Without a capture there is nothing to refund. After a capture, only the provider can tell. */
  private void matchUntrackedRelease(String reference) {
    if (releaseRef == null && !is(AuthorizationStatus.CAPTURED)) {
      releaseRef = reference;
    }
    if (dueAt == null && releaseConfirmedAt == null) {
      dueAt = IMMEDIATELY;
    }
  }

  public boolean isUntracked() {
    return orderId.isEmpty();
  }

  public boolean awaitsReleaseLookup() {
    return is(AuthorizationStatus.CAPTURED) && dueAt != null;
  }

  /** Records which refund is the release, according to the provider; null for none. */
  public void confirmRelease(String reference, Instant now) {
    // Unlike null, the empty id keeps a later refund from being taken for the release.
    releaseRef = Objects.requireNonNullElse(reference, "");
    releaseConfirmedAt = now;
  }

  /** A confirmed release needs an answer again, because its real refunds may not be booked yet. */
  public boolean tryEndReleaseLookup(boolean isAnswered) {
    if (isAnswered || releaseConfirmedAt == null) {
      dueAt = null;
    }
    return dueAt == null;
  }

  public String id() {
    return id;
  }

  public AuthorizationStatus status() {
    return status;
  }

  public int failedCaptures() {
    return failedCaptures;
  }

  public PaymentFact asPayment() {
    return new PaymentFact(provider, paymentRef, orderId, amountMinor, currency);
  }

  public AuthorizationSnapshot snapshot() {
    PaymentFact held = new PaymentFact(provider, providerRef, orderId, amountMinor, currency);
    return new AuthorizationSnapshot(
        id,
        new AuthorizationFact(held, pageId, captureBefore),
        pageId == null ? providerRef : pageId,
        status,
        Objects.requireNonNullElse(captureMinor, 0L),
        keyNumber,
        recordedAt,
        sentAt,
        expiresAt());
  }

  /** Why the hold is released, or why its last capture failed; otherwise null. */
  public String reason() {
    return reason;
  }
}
