package org.justonce.stripe;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The syntax and lengths that {@link StripeApi} requires of its parameters. */
final class StripeSyntax {

  private static final String SAFE = "-\\w.~!$&'()*+,;=%";

  /** RFC 3986, except that a query may have any visible ASCII character. */
  private static final Pattern URL =
      Pattern.compile(
          "(?i)https?://([%1$s:]*@)?([%1$s]+|\\[[0-9a-f:.]+])(:\\d*)?(/[%1$s:@/]*)?(\\?[!-~&&[^#]]*)?(#[%1$s:@/?]*)?"
              .formatted(SAFE));

  /** /api/checkout/sessions/create, /metadata */
  private static final Map<String, Integer> MAX_LENGTHS =
      Map.of(
          "client_reference_id", 200,
          ".*\\[product_data]\\[name]", 250,
          ".*\\[description]", 1000,
          ".*metadata]?\\[.*", 500);

  private StripeSyntax() {}

  /**
   * Whether Stripe takes this URL. /error-codes#url-invalid, /payments/checkout/custom-success-page
   */
  static boolean isUrl(String url) {
    return url.length() <= 5000
        && URL.matcher(url.replace("{CHECKOUT_SESSION_ID}", "cs_test_1")).matches();
  }

  /** An idempotency key, which may be null, has up to 255 characters. /api/idempotent_requests */
  static Optional<String> tooLongParameter(String idempotencyKey, Map<String, String> form) {
    if (idempotencyKey != null && idempotencyKey.length() > 255) {
      return Optional.of("Idempotency-Key");
    }
    return form.keySet().stream()
        .filter(name -> form.get(name).length() > 200)
        .filter(
            name ->
                MAX_LENGTHS.entrySet().stream()
                    .anyMatch(
                        limit ->
                            name.matches(limit.getKey())
                                && form.get(name).length() > limit.getValue()))
        .findFirst();
  }
}
