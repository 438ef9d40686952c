package org.justonce.payment;

import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import jakarta.validation.groups.Default;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import org.justonce.node.json.Currencies;
import org.justonce.node.json.CurrencyCode;
import org.justonce.node.json.Nfc;
import org.justonce.node.json.RequestDocument;
import org.justonce.sql.Identifiers;
import org.justonce.text.StoredText;

/**
 * A report that money has arrived. Its provider and reference identify it.
 *
 * @param provider {@code [a-z0-9-]}, 1 to 32 characters
 * @param providerRef the provider's reference, 1 to 255 characters; case matters
 * @param orderId the order that the payment is for, as the sender says; 1 to 255 characters
 * @param amountMinor in minor units of the currency, at least 1
 * @param currency an ISO 4217 code
 */
public record PaymentFact(
    @NotNull @Size(min = 1, max = ProviderName.MAX_LENGTH) @ProviderName String provider,
    @NotNull @Size(min = 1, max = 255) @StoredText String providerRef,
    @NotNull(groups = NamesItsOrder.class)
        @Size(min = 1, max = 255, groups = NamesItsOrder.class)
        @StoredText(groups = NamesItsOrder.class)
        String orderId,
    @Min(1) long amountMinor,
    @NotNull @Size(min = 1, max = 3) @CurrencyCode String currency) {

  /** Normalizes the reference, so that it is the same in every form of Unicode. */
  public PaymentFact {
    providerRef = Nfc.normalize(providerRef);
  }

  /**
   * The validation group for an order id in the body, which may be stored. An id in a request's
   * path is not validated, because a malformed one is just not found.
   */
  private interface NamesItsOrder extends Default {}

  /** The same payment, naming no order. */
  public PaymentFact withoutOrder() {
    return new PaymentFact(provider, providerRef, null, amountMinor, currency);
  }

  /** The id of this payment if it is recorded without an order. It is known before an approval. */
  public String derivedId() {
    return UUID.nameUUIDFromBytes((provider + "\n" + providerRef).getBytes(StandardCharsets.UTF_8))
        .toString();
  }

  /** The same reference and order with another amount. */
  public PaymentFact withAmount(long minor) {
    return new PaymentFact(provider, providerRef, orderId, minor, currency);
  }

  /** The same payment at another provider. */
  public PaymentFact at(String otherProvider) {
    return new PaymentFact(otherProvider, providerRef, orderId, amountMinor, currency);
  }

  /** The same payment with its provider's name in front of the reference. */
  public PaymentFact withNamedReference() {
    return new PaymentFact(provider, provider + ":" + providerRef, orderId, amountMinor, currency);
  }

  /**
   * Reads provider, reference, amount and currency; the document collects invalid fields.
   *
   * @param orderId from the path of the request
   */
  public static PaymentFact read(RequestDocument document, String orderId) {
    PaymentFact fact = readMembers(document, orderId);
    document.check(fact);
    return fact;
  }

  /** Reads the whole fact, the order's id included, as providers send it. */
  public static PaymentFact read(RequestDocument document) {
    PaymentFact fact = readMembers(document, document.text("orderId"));
    document.check(fact, NamesItsOrder.class);
    return fact;
  }

  private static PaymentFact readMembers(RequestDocument document, String orderId) {
    return new PaymentFact(
        document.text("provider"),
        document.text("providerRef"),
        Identifiers.inSmallLetters(orderId),
        document.int64("amountMinor"),
        Currencies.read(document, "currency"));
  }
}
