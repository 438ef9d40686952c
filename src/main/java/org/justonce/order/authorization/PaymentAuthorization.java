package org.justonce.order.authorization;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.justonce.order.value.Arrival;
import org.justonce.order.value.AuthorizationFact;
import org.justonce.order.value.AuthorizationRequest;
import org.justonce.order.value.AuthorizationStatus;
import org.justonce.order.value.MoneyNote;
import org.justonce.order.value.PaymentFact;

/**
 * Money that a provider holds for an order. It is captured once, released, or lapses. A capture
 * that fails leaves it held, and the provider's report of captured money counts in any status.
 *
 * <p>It is changed under the lock of its order.
 */
@Entity
@Table(name = "payment_authorization")
public class PaymentAuthorization {

  /** Why it is released: its time is over. */
  public static final String EXPIRED = "expired";

  /** Why it is released: its order has another one. */
  public static final String SECOND = "second-authorization";

  /** No provider is known to hold money for longer. */
  private static final Duration LONGEST = Duration.ofDays(31);

  /** Due by any clock. */
  private static final Instant AT_ONCE = Instant.EPOCH;

  @Id private String id;

  @Column(name = "order_id")
  private String orderId;

  private String provider;

  @Column(name = "provider_ref")
  private String providerRef;

  @Column(name = "page_id")
  private String pageId;

  @Column(name = "payment_ref")
  private String paymentRef;

  @Column(name = "release_ref")
  private String releaseRef;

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

  @Column(name = "key_number")
  private int keyNumber;

  private String reason;
  private int announced;

  @Column(name = "recorded_at")
  private Instant recordedAt;

  @Column(name = "sent_at")
  private Instant sentAt;

  @Column(name = "due_at")
  private Instant dueAt;

  @Column(name = "ended_at")
  private Instant endedAt;

  /** For JPA. */
  protected PaymentAuthorization() {}

  /** One that is held. Without a deadline it is looked up at once. */
  PaymentAuthorization(String id, AuthorizationFact fact, Instant now) {
    this.id = id;
    orderId = fact.money().orderId();
    provider = fact.money().provider();
    providerRef = fact.money().providerRef();
    paymentRef = providerRef;
    amountMinor = fact.money().amountMinor();
    currency = fact.money().currency();
    pageId = fact.pageId();
    captureBefore = fact.captureBefore();
    recordedAt = now;
    status = AuthorizationStatus.HELD;
    dueAt = AT_ONCE;
  }

  /** Takes the page and the deadline, where a later report has them. */
  public void learn(AuthorizationFact fact) {
    pageId = pageId == null ? fact.pageId() : pageId;
    captureBefore = fact.captureBefore() == null ? captureBefore : fact.captureBefore();
  }

  /** Makes it its order's own, of which subscribers hear. */
  public void announce() {
    announced = 1;
    begin(AuthorizationStatus.HELD, null, null);
  }

  public void beginCapture(long minor) {
    begin(AuthorizationStatus.CAPTURING, minor, null);
  }

  /** The provider has proved that nothing was captured, so a next capture has a new key. */
  public void failCapture(String why) {
    failedCaptures++;
    keyNumber++;
    begin(AuthorizationStatus.HELD, null, why);
  }

  public void beginRelease(String why) {
    begin(AuthorizationStatus.RELEASING, null, why);
  }

  private void begin(AuthorizationStatus next, Long minor, String why) {
    if (!status.isLive()) {
      throw new IllegalStateException("it is " + status);
    }
    status = next;
    captureMinor = minor;
    reason = why;
    sentAt = null;
    dueAt = AT_ONCE;
  }

  /** Gives up a key for which the provider only repeats an error. */
  public void changeKey() {
    keyNumber++;
    sentAt = null;
  }

  public void noteSending(Instant now) {
    sentAt = sentAt == null ? now : sentAt;
  }

  /** Has its provider asked again then, or when it lapses. */
  public void checkAt(Instant time) {
    dueAt = is(AuthorizationStatus.HELD) && lapsesAt().isBefore(time) ? lapsesAt() : time;
  }

  /** Some providers give captured money a reference of its own. The time is null if unknown. */
  public void isPaidAs(String reference, Instant capturedAt) {
    paymentRef = reference;
    endedAt = capturedAt;
  }

  public void captured(long minor, Instant now) {
    captureMinor = minor;
    end(AuthorizationStatus.CAPTURED, null, Objects.requireNonNullElse(endedAt, now));
  }

  /** Without money. A release that was begun keeps its reason. */
  public void end(boolean isCancelled, Instant now) {
    String why = is(AuthorizationStatus.RELEASING) ? reason : isCancelled ? "cancelled" : EXPIRED;
    captureMinor = null;
    end(why.equals(EXPIRED) ? AuthorizationStatus.LAPSED : AuthorizationStatus.RELEASED, why, now);
  }

  private void end(AuthorizationStatus end, String why, Instant now) {
    status = end;
    reason = why;
    dueAt = null;
    endedAt = now;
  }

  public boolean is(AuthorizationStatus wanted) {
    return status == wanted;
  }

  /** Whether the money is its own. */
  public boolean isOf(PaymentFact money) {
    return provider.equals(money.provider())
        && (providerRef.equals(money.providerRef()) || paymentRef.equals(money.providerRef()));
  }

  /** Whether its provider knows it by this id; false for null. */
  public boolean isOnPage(String someProvider, String page) {
    return provider.equals(someProvider)
        && page != null
        && (page.equals(pageId) || page.equals(providerRef));
  }

  public boolean covers(long totalMinor, String inCurrency) {
    return amountMinor == totalMinor && currency.equals(inCurrency);
  }

  /** Whether it is being captured, or was captured, with this amount. */
  public boolean hasCapture(long minor) {
    return captureMinor != null && captureMinor == minor;
  }

  /** Whether it waits to be released only because its order had another one. */
  public boolean isSpare() {
    return SECOND.equals(reason) && is(AuthorizationStatus.RELEASING) && sentAt == null;
  }

  /** Whether no other work has been begun since the request was made. */
  public boolean isAsIn(AuthorizationRequest request) {
    return is(request.status()) && keyNumber == request.keyNumber();
  }

  public boolean isAnnounced() {
    return announced == 1;
  }

  /** Whether the provider may have captured it by now. */
  public boolean isCaptureSent() {
    return is(AuthorizationStatus.CAPTURING) && sentAt != null;
  }

  public Instant lapsesAt() {
    return captureBefore == null ? recordedAt.plus(LONGEST) : captureBefore;
  }

  /** What was given back to the card when it ended; 0 before. */
  long releasedMinor() {
    return status.isLive() ? 0 : amountMinor - Objects.requireNonNullElse(captureMinor, 0L);
  }

  Instant endedAt() {
    return endedAt;
  }

  /** Null when no refund object is known to stand for what was released. */
  String releaseRef() {
    return releaseRef;
  }

  void isReleasedAs(String reference) {
    releaseRef = reference;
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

  /** The held amount, under the reference that it has as a payment. */
  public PaymentFact money() {
    return new PaymentFact(provider, paymentRef, orderId, amountMinor, currency);
  }

  public AuthorizationRequest request() {
    PaymentFact held = new PaymentFact(provider, providerRef, orderId, amountMinor, currency);
    return new AuthorizationRequest(
        id,
        new AuthorizationFact(held, pageId, captureBefore),
        pageId == null ? providerRef : pageId,
        status,
        Objects.requireNonNullElse(captureMinor, 0L),
        keyNumber,
        recordedAt,
        sentAt,
        lapsesAt());
  }

  /** For its order's history, with the amount of its capture if it has one. */
  public MoneyNote note(String type, String why, Arrival arrival) {
    long minor = Objects.requireNonNullElse(captureMinor, amountMinor);
    return new MoneyNote(type, provider, providerRef, minor, currency, why, arrival);
  }

  /** Why it is released, or why its last capture has failed; null for neither. */
  public String reason() {
    return reason;
  }
}
