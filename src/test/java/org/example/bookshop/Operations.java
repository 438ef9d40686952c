package org.example.bookshop;

import jakarta.annotation.security.RolesAllowed;
import jakarta.ws.rs.Path;
import java.util.List;
import org.justonce.messaging.ConsumedQueue;
import org.justonce.operations.JustonceOperations;

/** Lets operators see and mend waiting messages, keys and dead letters. */
@Path("ops")
@RolesAllowed("ops")
public class Operations extends JustonceOperations {

  @Override
  protected List<ConsumedQueue> queues() {
    return List.of(new ConsumedQueue("shipments", "bookshop.shipments"));
  }
}
