package org.justonce.provider.checkout;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.Table;
import java.io.Serializable;
import java.time.Instant;
import java.util.Objects;
import org.justonce.node.json.Nfc;

/** An attempt to collect an order's payment at a provider, with its own idempotency key. */
@Entity
@Table(name = "payment_attempt")
@IdClass(PaymentAttempt.Key.class)
public class PaymentAttempt {

  /** The end reason of an attempt that the provider rejected, without creating a checkout page. */
  static final String REJECTED = "payment-refused";

  @Id
  @Column(name = "order_id")
  private String orderId;

  @Id private String provider;

  @Id private int attempt;

  @Column(name = "provider_key")
  private String providerKey;

  private String body;

  /** Null if the first preview opened the payment, since it recorded no attempts. */
  @Column(name = "amount_minor")
  private Long amountMinor;

  @Column(name = "begun_at")
  private Instant begunAt;

  @Column(name = "provider_payment_id")
  private String providerPaymentId;

  @Column(name = "ended_at")
  private Instant endedAt;

  @Column(name = "end_reason")
  private String endReason;

  /** When the provider's hosted checkout page was last polled; null unless it is being polled. */
  @Column(name = "checked_at")
  private Instant checkedAt;

  /** 1 while the provider processes a submitted payment, such as a bank debit; otherwise 0. */
  private int processing;

  /** For JPA. */
  protected PaymentAttempt() {}

  PaymentAttempt(
      String orderId,
      String provider,
      int attempt,
      String providerKey,
      String body,
      long amountMinor,
      Instant now) {
    this.orderId = orderId;
    this.provider = provider;
    this.attempt = attempt;
    this.providerKey = providerKey;
    this.body = body;
    this.amountMinor = amountMinor;
    this.begunAt = now;
  }

  String orderId() {
    return orderId;
  }

  int number() {
    return attempt;
  }

  String idempotencyKey() {
    return providerKey;
  }

  Instant begunAt() {
    return begunAt;
  }

  /** The JSON body of the request to the provider. */
  String body() {
    return body;
  }

  boolean isForAmount(long dueMinor) {
    return amountMinor == null || amountMinor == dueMinor;
  }

  boolean isEnded() {
    return endedAt != null;
  }

  /** Whether the provider's id of this attempt's checkout page is the given one. */
  boolean hasPaymentId(String paymentId) {
    return paymentId.equals(Nfc.normalize(providerPaymentId));
  }

  /** Whether the attempt ended while it was unknown if the provider had opened a payment. */
  boolean endedWithUnknownOutcome() {
    return isEnded() && providerPaymentId == null && !REJECTED.equals(endReason);
  }

  void setProviderPaymentId(String paymentId) {
    providerPaymentId = paymentId;
  }

  void end(String paymentId, String reason, Instant now) {
    providerPaymentId = paymentId;
    endReason = reason;
    endedAt = now;
  }

  /** Starts or continues polling the checkout page; the next poll is timed from {@code now}. */
  void keepPolling(Instant now) {
    checkedAt = now;
  }

  void stopPolling() {
    checkedAt = null;
    processing = 0;
  }

  void beginProcessing() {
    processing = 1;
  }

  boolean isPolled() {
    return checkedAt != null;
  }

  boolean isProcessing() {
    return processing == 1;
  }

  boolean hasEndReason(String reason) {
    return reason.equals(endReason);
  }

  PaymentAttemptView view(String openPaymentId) {
    String paymentId = isEnded() ? providerPaymentId : openPaymentId;
    return new PaymentAttemptView(provider, attempt, begunAt, paymentId, endedAt, endReason);
  }

  String provider() {
    return provider;
  }

  public static class Key implements Serializable {

    private static final long serialVersionUID = 1L;

    private String orderId;
    private String provider;
    private int attempt;

    /** For JPA. */
    public Key() {}

    @Override
    public boolean equals(Object other) {
      return other instanceof Key key
          && Objects.equals(orderId, key.orderId)
          && Objects.equals(provider, key.provider)
          && attempt == key.attempt;
    }

    @Override
    public int hashCode() {
      return Objects.hash(orderId, provider, attempt);
    }
  }
}
