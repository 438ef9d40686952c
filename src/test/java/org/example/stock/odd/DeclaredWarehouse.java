package org.example.stock.odd;

import jakarta.enterprise.inject.spi.CDI;
import org.example.stock.Items;
import org.example.stock.Warehouse;

/** An enterprise bean by its descriptor alone. Open Liberty injects nothing into it. */
public class DeclaredWarehouse extends Warehouse {

  @Override
  protected Items items() {
    return CDI.current().select(Items.class).get();
  }
}
