package org.justonce.console.orders;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import org.justonce.console.page.Address;
import org.justonce.console.page.ConsolePage;
import org.justonce.order.MetadataErasure;
import org.justonce.security.AuditAction;
import org.justonce.security.AuditTrail;

/** The form on the page of an order that erases its metadata. */
@Named("erasure")
@RequestScoped
public class ErasureForm {
  private static final int MAX_REASON = 1024;

  @Inject private OrderPage order;
  @Inject private MetadataErasure erasure;
  @Inject private AuditTrail audit;

  /** The names in the metadata; empty for none. */
  public String getNames() {
    return order.getOrder() == null
        ? ""
        : String.join(", ", order.getOrder().getJsonObject("metadata").keySet());
  }

  public String erase() {
    if (order.getOrder() == null || !ConsolePage.isReason(order.getReason(), MAX_REASON)) {
      return null;
    }
    String id = order.getOrder().getString("id");
    audit.noting(
        AuditAction.METADATA_ERASED,
        id,
        order.getReason(),
        () -> erasure.erase(id),
        isThere -> isThere);
    ConsolePage.done("The metadata is erased.");
    return ConsolePage.leadTo(Address.of("order", "id", id));
  }
}
