package org.justonce.gateway;

import java.net.URI;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.justonce.idempotency.StoredAnswer.Header;

/**
 * Makes the addresses in a response's headers lead through the gateway.
 *
 * @param service the route's URL
 * @param origin scheme and host at which the caller has reached the gateway
 * @param prefix the route's path there
 */
record Addresses(URI service, String origin, String prefix) {

  private static final String END_OF_SEGMENT = "(?=$|[/?#>;,\"'\\s])";

  Header translate(Header header) {
    String name = header.name().toLowerCase(Locale.ROOT);
    String value = header.value();
    if (name.equals("set-cookie")) {
      return new Header(header.name(), cookie(value));
    }
    if (name.startsWith("access-control-")) {
      return header;
    }
    if (name.endsWith("location")) {
      value = paths("^", value);
    } else if (name.equals("link")) {
      value = paths("<", value);
    } else if (name.equals("refresh")) {
      value = paths("(?i:url)=['\"]?", value);
    }
    return new Header(header.name(), value.contains("//") ? urls(name, value) : value);
  }

  /** Every client resolves a relative {@code Location}, which is right behind any proxy. */
  private String urls(String name, String value) {
    String usualPort = service.getScheme().equals("https") ? ":443" : ":80";
    String authority = service.getRawAuthority().replaceFirst(usualPort + "$", "");
    String url =
        "(?i:(?:%s:|(?<!:))//%s(?:%s)?)%s%s"
            .formatted(
                service.getScheme(),
                Pattern.quote(authority),
                usualPort,
                Pattern.quote(service.getRawPath()),
                END_OF_SEGMENT);
    String relative =
        name.equals("location")
            ? value.replaceFirst("^" + url, Matcher.quoteReplacement(prefix))
            : value;
    return relative.replaceAll(url, Matcher.quoteReplacement(origin + prefix));
  }

  /** Those from the service's root, unless the service has honoured {@code X-Forwarded-Prefix}. */
  private String paths(String before, String value) {
    return value.replaceAll(
        "(%1$s)(?=/(?!/))(?!%2$s%4$s)%3$s%4$s"
            .formatted(
                before, Pattern.quote(prefix), Pattern.quote(service.getRawPath()), END_OF_SEGMENT),
        "$1" + Matcher.quoteReplacement(prefix));
  }

  /** One for the whole host stays so. */
  private String cookie(String value) {
    String host = service.getRawAuthority().replaceFirst(":[0-9]+$", "");
    return paths(";\\s*(?i:path)=(?!/\\s*(?:;|$))", value)
        .replaceAll("(?i);\\s*domain=\\.?" + Pattern.quote(host) + "\\s*(?=;|$)", "");
  }
}
