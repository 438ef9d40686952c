package org.justonce.catalogue;

import jakarta.inject.Inject;
import org.justonce.business.AmountFormat;
import org.justonce.container.NodeSingleton;
import org.justonce.security.AuditAction;
import org.justonce.security.AuditTrail;

/** Wraps the {@link Catalogue} for API and console, and audits the changes that operators make. */
@NodeSingleton
public record AuditedCatalogue(Catalogue catalogue, AuditTrail audit) {

  @Inject
  public AuditedCatalogue {}

  public boolean createIfAbsent(PutProduct command) {
    return audit.runAndRecord(
        AuditAction.PRODUCT_SAVED,
        command.sku(),
        describePrice(command),
        () -> catalogue.createIfAbsent(command),
        wasCreated -> wasCreated);
  }

  public ProductResult put(PutProduct command) {
    return audit.runAndRecord(
        AuditAction.PRODUCT_SAVED,
        command.sku(),
        describePrice(command),
        () -> catalogue.put(command),
        result -> !(result instanceof ProductResult.Rejected));
  }

  public ProductResult withdraw(String sku) {
    return audit.runAndRecord(
        AuditAction.PRODUCT_WITHDRAWN,
        sku,
        null,
        () -> catalogue.withdraw(sku),
        ProductResult.Changed.class::isInstance);
  }

  public MovementResult moveStock(MoveStock command, String actor) {
    return audit.runAndRecord(
        AuditAction.STOCK_MOVED,
        command.sku(),
        command.quantity() + ", " + command.reference(),
        () -> catalogue.moveStock(command, actor),
        MovementResult.Moved.class::isInstance);
  }

  private static String describePrice(PutProduct command) {
    return AmountFormat.of(command.priceMinor(), command.currency());
  }
}
