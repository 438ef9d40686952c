package org.justonce.provider.stripe;

import com.stripe.param.checkout.SessionCreateParams;
import com.stripe.param.checkout.SessionCreateParams.LineItem;
import com.stripe.param.checkout.SessionCreateParams.PaymentIntentData;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.justonce.provider.CheckoutRequest;

/** Builds the parameters that create a Stripe Checkout Session. */
final class StripeSession {

  /** The metadata key that marks manual capture, which no other field of a session shows. */
  static final String MANUAL_CAPTURE_KEY = "justonceCapture";

  /** Stripe requires an expiry 30 minutes to 24 hours after it receives the request. */
  private static final Duration MIN_LIFETIME = Duration.ofMinutes(35);

  private static final Duration MAX_LIFETIME = Duration.ofHours(23);

  private StripeSession() {}

  static SessionCreateParams of(CheckoutRequest request) {
    JsonObject body = request.parseBody();
    String orderId = body.getString("orderId");
    String name = "Order " + Objects.requireNonNullElse(request.orderReference(), orderId);
    String currency = body.getString("currency");
    long amount =
        StripeAmount.fromMinor(body.getJsonNumber("amountMinor").longValueExact(), currency);
    Map<String, String> metadata =
        Map.of(
            StripeProtocol.ORDER_ID,
            orderId,
            StripeProtocol.INSTALLATION,
            request.installationId());
    boolean manualCapture = body.containsKey("capture");
    return SessionCreateParams.builder()
        .setMode(SessionCreateParams.Mode.PAYMENT)
        .addLineItem(lineItem(name, amount, currency))
        .setExpiresAt(sessionExpiry(request.begunAt(), request.orderExpiresAt()).getEpochSecond())
        // The order accepts only its own currency.
        .setAdaptivePricing(SessionCreateParams.AdaptivePricing.builder().setEnabled(false).build())
        // With managed payments, Stripe would be the seller and would require a tax code.
        .setManagedPayments(SessionCreateParams.ManagedPayments.builder().setEnabled(false).build())
        .setClientReferenceId(orderId)
        .putAllMetadata(metadata)
        .putAllMetadata(manualCapture ? Map.of(MANUAL_CAPTURE_KEY, "manual") : Map.of())
        .setPaymentIntentData(
            PaymentIntentData.builder()
                .setDescription(name)
                .setCaptureMethod(manualCapture ? PaymentIntentData.CaptureMethod.MANUAL : null)
                .putAllMetadata(metadata)
                .build())
        .setSuccessUrl(body.getString("returnUrl", null))
        .setCancelUrl(body.getString("cancelUrl", null))
        .setLocale(locale(body.getString("locale", null)))
        .build();
  }

  /** The order's expiry, clamped to Stripe's limits, so that nobody pays for an expired order. */
  private static Instant sessionExpiry(Instant begunAt, Instant orderExpiresAt) {
    Instant earliest = begunAt.plus(MIN_LIFETIME);
    Instant latest = begunAt.plus(MAX_LIFETIME);
    Instant end = orderExpiresAt.isBefore(earliest) ? earliest : orderExpiresAt;
    return end.isAfter(latest) ? latest : end;
  }

  private static LineItem lineItem(String name, long amount, String currency) {
    return LineItem.builder()
        .setQuantity(1L)
        .setPriceData(
            LineItem.PriceData.builder()
                .setCurrency(currency.toLowerCase(Locale.ROOT))
                .setUnitAmount(amount)
                .setProductData(LineItem.PriceData.ProductData.builder().setName(name).build())
                .build())
        .build();
  }

  /** The closest locale that Stripe supports; null to use the browser's. */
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
