package org.justonce.payment;

import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import org.justonce.business.AmountFormat;
import org.justonce.business.Refusal;
import org.justonce.platform.ProblemType;
import org.justonce.problem.ProblemCatalog;

/** The reasons for rejecting a payment or a decision about one. */
public enum PaymentProblem implements ProblemType {
  PROVIDER_NOT_ALLOWED(
      "provider-not-allowed",
      422,
      "The provider is not for this tenant",
      "The account at this provider is tied to other tenants than the order's.",
      "Use a provider of the order's tenant."),
  PAYMENT_REFERENCE_USED(
      "payment-reference-used",
      409,
      "The payment reference was already used",
      "This provider's reference is already recorded for another order, or as an unapplied"
          + " payment.",
      "Check the reference. One payment pays for one order."),
  AMOUNT_MISMATCH(
      "amount-mismatch",
      422,
      "The payment does not match what is due",
      "The payment's amount or currency differs from the order's.",
      "Pay exactly what is due, or with partial payments at most that, in the order's currency and"
          + " with a new key."),
  REVERSAL_NOT_FOUND(
      "reversal-not-found",
      404,
      "Refund or dispute not found",
      "No refund or dispute of a known payment has this id.",
      "Check the id in the payment's receipt."),
  PAYMENT_NOT_FOUND(
      "payment-not-found",
      404,
      "Payment not found",
      "No payment has this id.",
      "Check the id in the list of payments."),
  PAYMENT_STATE_CONFLICT(
      "payment-state-conflict",
      409,
      "The payment's status does not allow this",
      "Only an unapplied payment can be resolved, and only once. A payment can be dismissed only"
          + " if its data is unreadable, no provider has confirmed it, or it repeats a reference.",
      "Read the payment to see its status, and who resolved it, when and why.");

  @SuppressWarnings("ImmutableEnumChecker") // Description is immutable.
  private final Description description;

  PaymentProblem(String code, int status, String title, String explanation, String remedy) {
    this.description = new Description(code, status, title, explanation, remedy);
  }

  public static Refusal notFound(String paymentId) {
    return new Refusal(PAYMENT_NOT_FOUND, "No payment has the id '" + paymentId + "'.");
  }

  public static Refusal reversalNotFound(String reversalId) {
    return new Refusal(
        REVERSAL_NOT_FOUND,
        "No refund or dispute of a known payment has the id '" + reversalId + "'.");
  }

  public static Refusal referenceUsed() {
    return new Refusal(
        PAYMENT_REFERENCE_USED,
        "This reference is already recorded for another order, as an unapplied payment, or for this order by another provider.");
  }

  /** Rejects applying a payment of which {@code reversedMinor} is refunded or disputed. */
  public static Refusal reversed(long amountMinor, String currency, long reversedMinor) {
    return conflict(
        "Of the payment's %s, %s were refunded or are disputed. Apply it as a partial payment, or accept the difference."
            .formatted(
                AmountFormat.of(amountMinor, currency), AmountFormat.of(reversedMinor, currency)));
  }

  public static Refusal conflict(String detail) {
    return new Refusal(PAYMENT_STATE_CONFLICT, detail);
  }

  @Override
  public Description description() {
    return description;
  }

  /** Lists these problems for their documentation pages. */
  @ApplicationScoped
  public static class Catalog implements ProblemCatalog {
    @Override
    public List<PaymentProblem> types() {
      return List.of(PaymentProblem.values());
    }
  }
}
