package org.justonce.security;

import java.io.Serializable;
import java.util.Set;

/**
 * An authenticated caller.
 *
 * @param name 1 to 64 characters
 * @param tenant whose orders it works on; null for none
 * @param roles see {@link Roles}
 * @param person equal for somebody and all keys that they have made, also through other keys
 * @param credential how it has proved itself, for the audit log
 */
public record ApiClient(
    String name, String tenant, Set<String> roles, String person, String credential)
    implements Serializable {
  /** The client of the key that comes from a setting. */
  public static final String BOOTSTRAP = "bootstrap";

  /** The person behind a key that nobody else is known to have seen. */
  static String personOfClient(String client) {
    return "key:" + client;
  }

  /** Whether it has this one of {@link Roles#OF_OPERATORS}, or a higher one. */
  public boolean isAtLeast(String role) {
    return Roles.OF_OPERATORS.stream()
        .dropWhile(lower -> !lower.equals(role))
        .anyMatch(roles::contains);
  }

  public boolean isOperator() {
    return isAtLeast(Roles.VIEWER);
  }

  /** Whether it hands out the first keys, each of which then counts as a person. */
  public boolean isBootstrap() {
    return person.equals(personOfClient(BOOTSTRAP));
  }

  /** The only tenant that it sees as an operator; null for all. */
  public String boundTenant() {
    return roles.contains(Roles.OPS) ? null : tenant;
  }
}
