package org.justonce.console.page;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.justonce.order.search.MetadataIndex;

/** Names the customer of an order by its searchable metadata. */
@Named("customers")
@RequestScoped
public class Customers {

  @Inject private MetadataIndex metadataIndex;
  @Inject private OrderNames orderNames;

  /** Returns the values that name the customer, the most telling first; empty if there are none. */
  public List<String> of(Map<String, String> metadata) {
    return of(metadata, metadataIndex.searchableKeys());
  }

  /** A shop's key "customer" counts even if it is not searchable. */
  static List<String> of(Map<String, String> metadata, List<String> searchableKeys) {
    return Stream.of(
            Stream.of("company", "name").filter(searchableKeys::contains),
            searchableKeys.stream(),
            Stream.of("customer"))
        .flatMap(keys -> keys)
        .map(key -> metadata.getOrDefault(key, ""))
        .filter(value -> !value.isBlank())
        .distinct()
        .toList();
  }

  /** As {@link #of(Map)}, for an id. It is empty unless the operator can open the order. */
  public List<String> ofOrder(String orderId) {
    return orderNames.find(orderId).map(order -> of(order.metadata())).orElse(List.of());
  }
}
