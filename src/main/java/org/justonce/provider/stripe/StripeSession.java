package org.justonce.provider.stripe;

import com.stripe.param.checkout.SessionCreateParams;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.justonce.provider.CheckoutRequest;

/** The Checkout Session that Stripe is asked for. */
final class StripeSession {

  /** In the metadata of a session whose money is only held; nothing else in it says so. */
  static final String MANUAL = "justonceCapture";

  /** Stripe takes 30 minutes to 24 hours from the moment in which it gets the request. */
  private static final Duration SHORTEST_SESSION = Duration.ofMinutes(35);

  private static final Duration LONGEST_SESSION = Duration.ofHours(23);

  private StripeSession() {}

  static SessionCreateParams of(CheckoutRequest request) {
    JsonObject wish = request.json();
    String orderId = wish.getString("orderId");
    String name = "Order " + Objects.requireNonNullElse(request.orderReference(), orderId);
    String currency = wish.getString("currency");
    long amount = StripeAmount.of(wish.getJsonNumber("amountMinor").longValueExact(), currency);
    Map<String, String> metadata =
        Map.of(
            StripeProtocol.ORDER_ID, orderId, StripeProtocol.INSTALLATION, request.installation());
    boolean isManual = wish.containsKey("capture");
    return SessionCreateParams.builder()
        .setMode(SessionCreateParams.Mode.PAYMENT)
        .addLineItem(line(name, amount, currency))
        .setExpiresAt(end(request.begunAt(), request.orderExpiresAt()).getEpochSecond())
        // the order takes its own currency only
        .setAdaptivePricing(SessionCreateParams.AdaptivePricing.builder().setEnabled(false).build())
        // else Stripe is the seller, and demands a tax code
        .setManagedPayments(SessionCreateParams.ManagedPayments.builder().setEnabled(false).build())
        .setClientReferenceId(orderId)
        .putAllMetadata(metadata)
        .putAllMetadata(isManual ? Map.of(MANUAL, "manual") : Map.of())
        .setPaymentIntentData(
            SessionCreateParams.PaymentIntentData.builder()
                .setDescription(name)
                .setCaptureMethod(
                    isManual ? SessionCreateParams.PaymentIntentData.CaptureMethod.MANUAL : null)
                .putAllMetadata(metadata)
                .build())
        .setSuccessUrl(wish.getString("returnUrl", null))
        .setCancelUrl(wish.getString("cancelUrl", null))
        .setLocale(locale(wish.getString("locale", null)))
        .build();
  }

  /** With the order, as near as Stripe lets it: nobody should pay what has expired. */
  private static Instant end(Instant begun, Instant orderExpiresAt) {
    Instant first = begun.plus(SHORTEST_SESSION);
    Instant last = begun.plus(LONGEST_SESSION);
    Instant end = orderExpiresAt.isBefore(first) ? first : orderExpiresAt;
    return end.isAfter(last) ? last : end;
  }

  private static SessionCreateParams.LineItem line(String name, long amount, String currency) {
    return SessionCreateParams.LineItem.builder()
        .setQuantity(1L)
        .setPriceData(
            SessionCreateParams.LineItem.PriceData.builder()
                .setCurrency(currency.toLowerCase(Locale.ROOT))
                .setUnitAmount(amount)
                .setProductData(
                    SessionCreateParams.LineItem.PriceData.ProductData.builder()
                        .setName(name)
                        .build())
                .build())
        .build();
  }

  /** The closest one that Stripe speaks; null for the browser's. */
  static SessionCreateParams.Locale locale(String tag) {
    if (tag == null) {
      return null;
    }
    List<SessionCreateParams.Locale> all = Arrays.asList(SessionCreateParams.Locale.values());
    String found =
        Locale.lookupTag(
            Locale.LanguageRange.parse(tag),
            all.stream().map(SessionCreateParams.Locale::getValue).toList());
    return all.stream().filter(one -> one.getValue().equals(found)).findFirst().orElse(null);
  }
}
