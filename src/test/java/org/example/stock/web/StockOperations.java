package org.example.stock.web;

import jakarta.annotation.security.RolesAllowed;
import jakarta.ws.rs.Path;
import java.util.List;
import org.justonce.messaging.ConsumedQueue;
import org.justonce.operations.JustonceOperations;

/** The operators' resource, for the caller whose name is that of the role. */
@Path("ops")
@RolesAllowed("operator")
public class StockOperations extends JustonceOperations {

  @Override
  protected List<ConsumedQueue> queues() {
    return List.of(new ConsumedQueue("deliveries", "deliveries"));
  }
}
