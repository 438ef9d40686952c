package org.justonce.order.query;

import java.util.Map;
import org.justonce.business.TenantScope;
import org.justonce.order.OrderStatus;

/** The filters that tests of order lists use most. */
public final class OrderFilters {

  private OrderFilters() {}

  /** A null status matches any order. */
  public static OrderFilter ofTenant(String tenant, OrderStatus status, boolean onlyOverdue) {
    return new OrderFilter(
        TenantScope.of(tenant),
        status,
        null,
        null,
        null,
        null,
        onlyOverdue ? true : null,
        null,
        Map.of());
  }

  public static OrderFilter ofCustomer(TenantScope tenant, Map<String, String> customer) {
    return new OrderFilter(tenant, null, null, null, null, null, null, null, customer);
  }
}
