package org.justonce.security;

import java.util.List;

/** The roles that guard operations. */
public final class Roles {

  /** Places, reads and cancels orders of its tenant. */
  public static final String ORDERS = "orders";

  /** Reports payments for orders of its tenant. */
  public static final String PAYMENTS = "payments";

  /** Makes and changes products and moves their stock. */
  public static final String CATALOGUE = "catalogue";

  /** Calls the services behind the gateway. */
  public static final String GATEWAY = "gateway";

  /** Operates the service. */
  public static final String OPS = "ops";

  /** All of them. */
  public static final List<String> ALL = List.of(ORDERS, PAYMENTS, CATALOGUE, GATEWAY, OPS);

  /** Those that work on what belongs to a tenant. */
  public static final List<String> OF_TENANTS = List.of(ORDERS, PAYMENTS);

  private Roles() {}
}
