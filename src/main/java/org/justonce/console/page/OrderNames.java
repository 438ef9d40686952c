package org.justonce.console.page;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.justonce.application.TenantScope;
import org.justonce.inquiry.OrderList;
import org.justonce.platform.Identifiers;
import org.justonce.platform.ProblemException;

/** Names an order as its customer knows it: by its reference, else by the end of its id. */
@Named("orderNames")
@RequestScoped
public class OrderNames {

  private static final int MOST_NAMED = 1000;

  private final Map<String, Optional<OrderList.Row>> found = new HashMap<>();

  private OrderList orders;

  /** For the container. */
  OrderNames() {}

  @Inject
  OrderNames(OrderList orders) {
    this.orders = orders;
  }

  /** Whether the operator can open an order with this id. */
  public boolean exists(String id) {
    return find(id).isPresent();
  }

  /** A text that is the id of no order stays whole, since it may be mistyped; a dash for none. */
  public String of(String id) {
    return find(id)
        .map(order -> known(order.id(), order.reference()))
        .orElse(id == null || id.isEmpty() ? "–" : id);
  }

  /** Of an order that was read; the reference is null or empty for none. */
  public String known(String id, String reference) {
    return reference == null || reference.isEmpty() ? new Labels().shortId(id) : reference;
  }

  /** The references of those that have one, by id, for files. */
  public Map<String, String> references(Collection<String> ids) {
    return orders.references(ids);
  }

  /**
   * The id of the newest order with this id or reference; else the text, also null.
   *
   * @throws ProblemException 400 {@code invalid-parameter} if several of the tenants have it
   */
  public String idOf(String text, TenantScope tenants) {
    List<OrderList.Row> named =
        text == null
            ? List.of()
            : orders.named(text, MOST_NAMED).stream()
                .filter(order -> tenants.includes(order.tenant()))
                .toList();
    if (named.stream().map(OrderList.Row::tenant).distinct().count() > 1) {
      throw Asked.invalid("Orders of several tenants have this reference. Enter the order's id.");
    }
    return named.isEmpty() ? text : named.get(0).id();
  }

  private Optional<OrderList.Row> find(String id) {
    return Identifiers.isWellFormed(id)
        ? found.computeIfAbsent(id, any -> Optional.ofNullable(orders.byId(List.of(id)).get(id)))
        : Optional.empty();
  }
}
