package org.justonce.gateway;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * One service behind the gateway.
 *
 * @param name 1 to 32 of {@code a-z}, {@code 0-9} and {@code -}
 * @param url of the service, without a slash at the end
 * @param authUrl the service's own login check; empty when callers have API keys of Justonce
 * @param authHeader by which that check names the caller
 * @param secret by which the service knows the gateway
 * @param timeout from connecting to the last byte of the response, or to the head of a stream
 * @param delivery as it is set; empty for the default
 * @param keyRequired whether a request that changes something must have a key
 * @param maxConcurrent requests that one node has with the service at once
 * @param harmlessStatuses by which the service says that it has done nothing
 * @param fingerprintHeaders in which a retry must equal its first request
 * @param openPaths that need no login: a path, which may have a method before it and end in a star
 * @param replaysCookies whether a replay has {@code Set-Cookie}
 * @param maxRequestBytes of a body
 */
record Route(
    String name,
    URI url,
    Optional<URI> authUrl,
    String authHeader,
    Optional<String> secret,
    Duration timeout,
    Optional<String> delivery,
    boolean keyRequired,
    int maxConcurrent,
    Set<Integer> harmlessStatuses,
    List<String> fingerprintHeaders,
    List<String> openPaths,
    boolean replaysCookies,
    long maxRequestBytes) {

  /** Whether a request that the service may have got is never sent again. */
  boolean atMostOnce() {
    return delivery.filter("at-most-once"::equals).isPresent();
  }

  /** The path is that below the route, as it was sent. */
  boolean isOpen(String method, String path) {
    return openPaths.stream()
        .anyMatch(
            open -> {
              String asked = open.startsWith("/") ? path : method + " " + path;
              return open.endsWith("/*")
                  ? asked.startsWith(open.substring(0, open.length() - 1))
                  : asked.equals(open);
            });
  }

  /** Where its callers find it, below the context root. */
  String prefix() {
    return "/gateway/" + name;
  }

  /** Without the secret. */
  @Override
  public String toString() {
    return "route " + name;
  }
}
