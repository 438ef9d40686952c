package org.justonce.gateway;

import java.net.URI;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.justonce.idempotency.replay.StoredResponse.Header;

/**
 * Rewrites the URLs in a service's response headers so that they point to the gateway.
 *
 * @param serviceUrl the base URL of the route's service
 * @param origin scheme and host at which the caller has reached the gateway
 * @param prefix the path of the route on the gateway
 */
record UrlRewriter(URI serviceUrl, String origin, String prefix) {

  private static final String END_OF_SEGMENT = "(?=$|[/?#>;,\"'\\s])";

  Header rewrite(Header header) {
    String name = header.name().toLowerCase(Locale.ROOT);
    String value = header.value();
    if (name.equals("set-cookie")) {
      return new Header(header.name(), rewriteCookie(value));
    }
    if (name.startsWith("access-control-")) {
      return header;
    }
    if (name.endsWith("location")) {
      value = rewritePaths("^", value);
    } else if (name.equals("link")) {
      value = rewritePaths("<", value);
    } else if (name.equals("refresh")) {
      value = rewritePaths("(?i:url)=['\"]?", value);
    }
    return new Header(header.name(), value.contains("//") ? rewriteUrls(name, value) : value);
  }

  /** Rewrites absolute URLs. {@code Location} becomes relative, which works behind any proxy. */
  private String rewriteUrls(String name, String value) {
    String defaultPort = serviceUrl.getScheme().equals("https") ? ":443" : ":80";
    String authority = serviceUrl.getRawAuthority().replaceFirst(defaultPort + "$", "");
    String url =
        "(?i:(?:%s:|(?<!:))//%s(?:%s)?)%s%s"
            .formatted(
                serviceUrl.getScheme(),
                Pattern.quote(authority),
                defaultPort,
                Pattern.quote(serviceUrl.getRawPath()),
                END_OF_SEGMENT);
    String relative =
        name.equals("location")
            ? value.replaceFirst("^" + url, Matcher.quoteReplacement(prefix))
            : value;
    return relative.replaceAll(url, Matcher.quoteReplacement(origin + prefix));
  }

  /** Rewrites absolute paths, unless the service already applied {@code X-Forwarded-Prefix}. */
  private String rewritePaths(String precedingRegex, String value) {
    return value.replaceAll(
        "(%1$s)(?=/(?!/))(?!%2$s%4$s)%3$s%4$s"
            .formatted(
                precedingRegex,
                Pattern.quote(prefix),
                Pattern.quote(serviceUrl.getRawPath()),
                END_OF_SEGMENT),
        "$1" + Matcher.quoteReplacement(prefix));
  }

  /** Removes the service's domain from a cookie, and rewrites any path other than "/". */
  private String rewriteCookie(String value) {
    String host = serviceUrl.getRawAuthority().replaceFirst(":[0-9]+$", "");
    return rewritePaths(";\\s*(?i:path)=(?!/\\s*(?:;|$))", value)
        .replaceAll("(?i);\\s*domain=\\.?" + Pattern.quote(host) + "\\s*(?=;|$)", "");
  }
}
