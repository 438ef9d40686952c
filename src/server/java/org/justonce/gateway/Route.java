package org.justonce.gateway;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The configuration of one service behind the gateway.
 *
 * @param name 1 to 32 of {@code a-z}, {@code 0-9} and {@code -}
 * @param url the base URL of the service, without a trailing slash
 * @param authUrl the service's URL that authenticates callers; empty if they use Justonce API keys
 * @param authHeader the response header in which {@code authUrl} names the caller
 * @param secret authenticates the gateway to the service
 * @param timeout the time from connecting to the end of the response, or to the headers of a stream
 * @param atMostOnce whether a request that the service may have received is never sent again
 * @param keyRequired whether a request that changes something must have an idempotency key
 * @param maxConcurrent the limit on one node's concurrent requests to the service
 * @param harmlessStatuses the HTTP statuses that mean that the request had no effect
 * @param fingerprintHeaders the headers that must be equal in a request and its retries
 * @param openPaths the paths that need no login, such as {@code POST /login}; may end in a wildcard
 * @param replaysCookies whether a response that is replayed to a retry keeps {@code Set-Cookie}
 * @param maxRequestBytes the size limit of a request body
 */
record Route(
    String name,
    URI url,
    Optional<URI> authUrl,
    String authHeader,
    Optional<String> secret,
    Duration timeout,
    boolean atMostOnce,
    boolean keyRequired,
    int maxConcurrent,
    Set<Integer> harmlessStatuses,
    List<String> fingerprintHeaders,
    List<String> openPaths,
    boolean replaysCookies,
    long maxRequestBytes) {

  /** Whether the request needs no login. The path is undecoded and relative to the route. */
  boolean isOpenPath(String method, String path) {
    return openPaths.stream()
        .anyMatch(
            pattern -> {
              String candidate = pattern.startsWith("/") ? path : method + " " + path;
              return pattern.endsWith("/*")
                  ? candidate.startsWith(pattern.substring(0, pattern.length() - 1))
                  : candidate.equals(pattern);
            });
  }

  /** The path of this route, relative to the context root. */
  String prefix() {
    return "/gateway/" + name;
  }

  /** Omits the secret. */
  @Override
  public String toString() {
    return "route " + name;
  }
}
