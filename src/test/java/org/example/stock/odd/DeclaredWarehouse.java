package org.example.stock.odd;

import jakarta.enterprise.inject.spi.CDI;
import org.example.stock.Items;
import org.example.stock.Warehouse;

/**
 * An EJB that is declared only in a deployment descriptor. It looks up {@link Items}, because Open
 * Liberty injects nothing into such a bean.
 */
public class DeclaredWarehouse extends Warehouse {

  @Override
  protected Items items() {
    return CDI.current().select(Items.class).get();
  }
}
