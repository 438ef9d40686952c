package org.justonce.security;

import java.util.HashMap;
import java.util.Map;

/**
 * Finds the e-mail addresses and phone numbers that a token marks as not verified, which anybody
 * could have entered. An address without a mark counts as verified, because some providers never
 * send one. Source: OpenID Connect Core, section 5.1.
 */
final class UnverifiedAddresses {

  private static final String MARK = "_verified";

  private UnverifiedAddresses() {}

  /** Whether this claim marks an address as not verified. Cognito sends the value as a string. */
  static boolean isMark(String claim, Object value) {
    return (claim.endsWith("email" + MARK) || claim.endsWith("phone_number" + MARK))
        && "false".equalsIgnoreCase(String.valueOf(value));
  }

  /** Returns the claims without the unverified addresses, also in nested claims. */
  static Map<String, Object> removeFrom(Map<?, ?> claims) {
    Map<String, Object> rest = new HashMap<>();
    claims.forEach(
        (name, value) -> {
          if (!isMark(name + MARK, claims.get(name + MARK))) {
            rest.put(name.toString(), value instanceof Map<?, ?> map ? removeFrom(map) : value);
          }
        });
    return rest;
  }

  /** Whether the text is one of the token's unverified addresses. */
  static boolean include(Map<String, Object> claims, String text) {
    return claims.keySet().stream()
        .filter(name -> isMark(name + MARK, claims.get(name + MARK)))
        .anyMatch(name -> text.equalsIgnoreCase(String.valueOf(claims.get(name))));
  }
}
