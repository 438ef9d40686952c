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

  /** Says of an API key's tenant why {@link #conflictWithTenant} rejects it. */
  public static final String TENANT_CONFLICT =
      "must be left out for the role ops, which sees all tenants. Create a key with the role"
          + " finance for one tenant, or a key without a tenant";

  private Roles() {}

  /** Whether there is a tenant, and one of the roles cannot be limited to it. */
  public static boolean conflictWithTenant(List<String> roles, String tenant) {
    return tenant != null && roles.stream().anyMatch(OPS::equals);
  }
}
