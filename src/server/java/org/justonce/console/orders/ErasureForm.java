package org.justonce.console.orders;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import org.justonce.console.page.ConsolePage;
import org.justonce.console.page.PageUrls;
import org.justonce.order.erasure.MetadataErasure;
import org.justonce.payment.receipt.Payment;
import org.justonce.security.AuditAction;
import org.justonce.security.AuditTrail;

/** The form on the console's order page that erases the order's personal data. */
@Named("erasure")
@RequestScoped
public class ErasureForm {

  @Inject private OrderPage orderPage;
  @Inject private MetadataErasure erasure;
  @Inject private AuditTrail audit;

  public String erase() {
    if (orderPage.getOrder() == null || !ConsolePage.validateReason(orderPage.getReason())) {
      return null;
    }
    String id = orderPage.getOrder().id();
    audit.runAndRecord(
        AuditAction.METADATA_ERASED,
        id,
        orderPage.getReason(),
        () -> erasure.erase(id),
        orderExists -> orderExists);
    ConsolePage.showSuccess("The personal data is erased.");
    if (orderPage.getPayments().stream()
        .anyMatch(
            payment ->
                payment.providerRef() == null && payment.status() == Payment.Status.UNAPPLIED)) {
      ConsolePage.warn(
          "The event of an unreadable payment is kept as evidence. Resolve that payment, then erase again.");
    }
    return ConsolePage.redirectTo(PageUrls.of("order", "id", id));
  }
}
