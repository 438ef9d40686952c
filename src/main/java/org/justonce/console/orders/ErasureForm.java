package org.justonce.console.orders;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import org.justonce.console.page.Address;
import org.justonce.console.page.ConsolePage;
import org.justonce.order.MetadataErasure;
import org.justonce.order.Payment;
import org.justonce.security.AuditAction;
import org.justonce.security.AuditTrail;

/** The form on the page of an order that erases its personal data. */
@Named("erasure")
@RequestScoped
public class ErasureForm {

  @Inject private OrderPage order;
  @Inject private MetadataErasure erasure;
  @Inject private AuditTrail audit;

  public String erase() {
    if (order.getOrder() == null || !ConsolePage.validateReason(order.getReason())) {
      return null;
    }
    String id = order.getOrder().id();
    audit.runAndRecord(
        AuditAction.METADATA_ERASED,
        id,
        order.getReason(),
        () -> erasure.erase(id),
        orderExists -> orderExists);
    ConsolePage.showSuccess("The personal data is erased.");
    if (order.getPayments().stream()
        .anyMatch(one -> one.providerRef() == null && one.status() == Payment.Status.UNAPPLIED)) {
      ConsolePage.warn(
          "The event of an unreadable payment is kept as evidence. Resolve that payment, then erase again.");
    }
    return ConsolePage.redirectTo(Address.of("order", "id", id));
  }
}
