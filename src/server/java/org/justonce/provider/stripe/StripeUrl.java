package org.justonce.provider.stripe;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.justonce.provider.ProviderHttp;

/** Encodes the URLs to which a customer returns from Stripe. Source: RFC 3986, section 2. */
final class StripeUrl {

  private static final int MAX_LENGTH = 5000;

  /** The origin, which may have no placeholder or IPv6 zone, the path, query and fragment. */
  private static final Pattern PARTS =
      Pattern.compile(
          "(?s)(\\w+://(?:[^/?#{]*@)?[^/?#{%]*)((?:/[^?#]*)?)((?:\\?[^#]*)?)((?:#.*)?)");

  /**
   * Stripe takes braces and brackets only in the query, except for the placeholder that it fills.
   */
  private static final Pattern BRACKETS =
      Pattern.compile("\\{(?!CHECKOUT_SESSION_ID})\\w+}|[\\[\\]]");

  private static final Pattern NON_ASCII = Pattern.compile("\\P{ASCII}+");

  private StripeUrl() {}

  /** Percent-encodes only what Stripe would reject; empty if it would still reject the URL. */
  static Optional<String> encode(String url) {
    return Optional.of(PARTS.matcher(escape(NON_ASCII, url)))
        .filter(Matcher::matches)
        .map(
            parts ->
                parts.group(1)
                    + escape(BRACKETS, parts.group(2))
                    + parts.group(3)
                    + escape(BRACKETS, parts.group(4)))
        .filter(encoded -> encoded.length() <= MAX_LENGTH);
  }

  private static String escape(Pattern rejected, String part) {
    return rejected.matcher(part).replaceAll(match -> ProviderHttp.urlEncode(match.group()));
  }
}
