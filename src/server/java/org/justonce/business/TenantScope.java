package org.justonce.business;

import java.util.Optional;

/** The tenants whose rows a call may see: {@code singleTenant}, or all tenants if it is empty. */
public record TenantScope(Optional<String> singleTenant) {

  /** The scope of operators, providers and background jobs. */
  public static final TenantScope ALL = new TenantScope(Optional.empty());

  /** The scope of one tenant. A null tenant throws, and never means all tenants. */
  public static TenantScope of(String tenant) {
    return new TenantScope(Optional.of(tenant));
  }

  /** The scope of an operator's tenant filter, where null means all tenants. */
  public static TenantScope ofFilter(String tenant) {
    return new TenantScope(Optional.ofNullable(tenant));
  }

  public boolean isAll() {
    return singleTenant.isEmpty();
  }

  public boolean includes(String tenant) {
    return singleTenant.map(name -> name.equals(tenant)).orElse(true);
  }
}
