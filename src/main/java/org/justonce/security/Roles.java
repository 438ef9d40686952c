package org.justonce.security;

import java.util.List;

/** The roles that guard operations. */
public final class Roles {

  /** Places, reads and cancels orders of its tenant. */
  public static final String ORDERS = "orders";

  /** Reports payments for orders of its tenant. */
  public static final String PAYMENTS = "payments";

  /** As {@link #PAYMENTS}, without the right to refund. */
  public static final String PAYMENTS_IN = "payments-in";

  /** Makes and changes products and moves their stock. */
  public static final String CATALOGUE = "catalogue";

  /** Calls the services behind the gateway. */
  public static final String GATEWAY = "gateway";

  /** Reads orders and their money. */
  public static final String VIEWER = "viewer";

  /** Also refunds, and helps customers who cannot pay. */
  public static final String SUPPORT = "support";

  /** Also books money by hand, and approves. */
  public static final String FINANCE = "finance";

  /** Operates the service, for all tenants. */
  public static final String OPS = "ops";

  /** All of them. */
  public static final List<String> ALL =
      List.of(ORDERS, PAYMENTS, PAYMENTS_IN, CATALOGUE, GATEWAY, VIEWER, SUPPORT, FINANCE, OPS);

  /** Those of the console and the admin API; each may do all that those before it may. */
  public static final List<String> OF_OPERATORS = List.of(VIEWER, SUPPORT, FINANCE, OPS);

  /** Those that work on what belongs to a tenant. */
  public static final List<String> OF_TENANTS = List.of(ORDERS, PAYMENTS, PAYMENTS_IN);

  private Roles() {}
}
