package org.justonce.demo.provider;

import jakarta.json.JsonObject;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Currency;
import java.util.Optional;
import org.justonce.demo.web.HttpError;

/**
 * The body of a request that opens a payment.
 *
 * @param isManualCapture whether paying only holds the money
 */
record PaymentRequest(
    String orderId,
    long amountMinor,
    String currency,
    Optional<URI> returnUrl,
    Optional<URI> cancelUrl,
    boolean isManualCapture) {

  /** Throws an {@link HttpError} 422 if a field is missing or wrong. */
  static PaymentRequest read(JsonObject body) {
    String currency = Fields.string(body, "currency");
    if (Currency.getAvailableCurrencies().stream()
        .noneMatch(known -> known.getCurrencyCode().equals(currency))) {
      throw new HttpError(422, "currency must be a code such as EUR.");
    }
    return new PaymentRequest(
        Fields.string(body, "orderId"),
        Fields.amountMinor(body),
        currency,
        webAddress(body, "returnUrl"),
        webAddress(body, "cancelUrl"),
        body.getString("capture", "").equals("manual"));
  }

  /** A placeholder for another provider, such as {@code {CHECKOUT_SESSION_ID}}, stays unfilled. */
  private static Optional<URI> webAddress(JsonObject body, String name) {
    if (!body.containsKey(name)) {
      return Optional.empty();
    }
    String text = Fields.string(body, name).replace("{", "%7B").replace("}", "%7D");
    try {
      if (text.matches("(?i)https?://.+")) {
        return Optional.of(new URI(text));
      }
    } catch (URISyntaxException e) {
      throw new HttpError(422, name + " is malformed: " + e.getMessage());
    }
    throw new HttpError(422, name + " must be an http or https URL.");
  }
}
