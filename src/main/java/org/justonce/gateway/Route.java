package org.justonce.gateway;

import java.net.URI;
import java.time.Duration;
import java.util.Optional;

/**
 * One service behind the gateway.
 *
 * @param name 1 to 32 of {@code a-z}, {@code 0-9} and {@code -}
 * @param url of the service, without a slash at the end
 * @param authUrl the service's own login check; empty when callers have API keys of Justonce
 * @param authHeader by which that check names the caller
 * @param secret by which the service knows the gateway
 * @param timeout from connecting to the last byte of the answer
 * @param atMostOnce whether a request that the service may have got is never sent again
 * @param keyRequired whether a request that changes something must have a key
 * @param maxConcurrent requests that one node has with the service at once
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
    int maxConcurrent) {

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
