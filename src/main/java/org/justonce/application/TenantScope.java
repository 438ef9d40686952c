package org.justonce.application;

import java.util.Optional;

/**
 * Whose rows a call may see: one tenant's, or all.
 *
 * @param only empty for all
 */
public record TenantScope(Optional<String> only) {

  /** For operators, providers and background work. */
  public static final TenantScope ALL = new TenantScope(Optional.empty());

  /** One tenant. Null is a failure, never all. */
  public static TenantScope of(String tenant) {
    return new TenantScope(Optional.of(tenant));
  }

  /** What an operator's filter asks for; null when it was left empty. */
  public static TenantScope ofFilter(String tenant) {
    return new TenantScope(Optional.ofNullable(tenant));
  }

  public boolean isAll() {
    return only.isEmpty();
  }

  public boolean includes(String tenant) {
    return only.map(name -> name.equals(tenant)).orElse(true);
  }
}
