package org.justonce.console.page;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.justonce.business.TenantScope;
import org.justonce.order.query.OrderList;
import org.justonce.platform.ProblemException;
import org.justonce.sql.Identifiers;

/** Supplies the display name of an order: the shop's reference, or else the end of its id. */
@Named("orderNames")
@RequestScoped
public class OrderNames {

  private static final int MAX_MATCHES = 1000;

  private final Map<String, Optional<OrderList.Row>> cache = new HashMap<>();

  @Inject private OrderList orders;

  /** Whether the operator can open an order with this id. */
  public boolean exists(String id) {
    return find(id).isPresent();
  }

  /** Returns an order's name. An unknown id is shown whole, since it may be mistyped. */
  public String of(String id) {
    return find(id)
        .map(order -> displayName(order.id(), order.reference()))
        .orElse(id == null || id.isEmpty() ? "–" : id);
  }

  /** Returns an order's name without a query. The reference may be null or empty. */
  public String displayName(String id, String reference) {
    return reference == null || reference.isEmpty() ? new Labels().shortId(id) : reference;
  }

  /** Returns the references by order id, omitting orders that have none. */
  public Map<String, String> references(Collection<String> ids) {
    return orders.references(ids);
  }

  /**
   * Returns the id of the newest order with this id or reference, or the input if none matches.
   *
   * @throws ProblemException 400 {@code invalid-parameter} if orders of several tenants match
   */
  public String idOf(String text, TenantScope tenants) {
    List<OrderList.Row> matches =
        text == null
            ? List.of()
            : orders.findByIdOrReference(text, MAX_MATCHES).stream()
                .filter(order -> tenants.includes(order.tenant()))
                .toList();
    if (matches.stream().map(OrderList.Row::tenant).distinct().count() > 1) {
      throw PageParameters.invalid(
          "Orders of several tenants have this reference. Enter the order's id.");
    }
    return matches.isEmpty() ? text : matches.get(0).id();
  }

  /** Returns the order with this id, if the operator can open it. */
  public Optional<OrderList.Row> find(String id) {
    return Identifiers.isWellFormed(id)
        ? cache.computeIfAbsent(id, any -> Optional.ofNullable(orders.byId(List.of(id)).get(id)))
        : Optional.empty();
  }
}
