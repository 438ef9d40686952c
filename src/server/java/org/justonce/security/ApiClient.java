package org.justonce.security;

import java.io.Serializable;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.justonce.business.TenantScope;
import org.justonce.platform.CallerTenant;
import org.justonce.text.Sha256;

/**
 * An authenticated caller.
 *
 * @param name 1 to 64 characters
 * @param tenant whose orders it works on; null for none
 * @param roles see {@link Roles}
 * @param person who is behind it, passed on to all keys that they make, also through other keys; at
 *     most 300 characters. Compare it by {@link #isSamePersonAs}: one person may have several
 *     values
 * @param credential how it has proved itself, for the audit log
 */
public record ApiClient(
    String name, String tenant, Set<String> roles, String person, String credential)
    implements Serializable {
  /** The client of the key that comes from a setting. */
  public static final String BOOTSTRAP = "bootstrap";

  private static final String ACCOUNT = "oidc:";

  /** The person behind a key that nobody else is known to have seen. */
  static String personOfClient(String client) {
    return "key:" + client;
  }

  /**
   * The person behind a token: the hashes of all its ids, separated by spaces. That of the subject
   * is always among them, since stored keys and requests may have no other.
   *
   * @param subjects the token's, and the one that the person has in other tokens if that is known
   * @param otherIds at most two
   */
  static String personOfAccount(List<String> subjects, List<String> otherIds) {
    return Stream.concat(
            subjects.stream().distinct().map(subject -> ACCOUNT + Sha256.hex(subject)),
            otherIds.stream().map(id -> "id:" + Sha256.hex(id)))
        .collect(Collectors.joining(" "));
  }

  /** Whether that {@link #person} has an id in common with this one. */
  public boolean isSamePersonAs(String other) {
    return !Collections.disjoint(idsOf(person), idsOf(other));
  }

  /** The ids in its {@link #person}. */
  public List<String> personIds() {
    return idsOf(person);
  }

  private static List<String> idsOf(String person) {
    return person.startsWith(ACCOUNT) ? List.of(person.split(" ", -1)) : List.of(person);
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

  /** The namespace of its idempotency keys, which is also its share of a node's limits. */
  public String keyScope() {
    return tenant == null ? CallerTenant.scopeOf(name) : tenant;
  }

  /** What it sees as an operator. */
  public TenantScope scope() {
    return roles.contains(Roles.OPS) || tenant == null ? TenantScope.ALL : TenantScope.of(tenant);
  }
}
