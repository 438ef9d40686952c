package org.example.notes;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.Path;
import org.justonce.idempotency.Idempotent;

/** Returns a new number (a "stamp") per idempotency key. It inherits {@code @POST}. */
@Path("stamps")
@RequestScoped
@Idempotent
@Transactional
public class StampResource implements Stamps {

  @Inject private Counter counter;

  @Override
  public String stamp() {
    return String.valueOf(counter.next());
  }
}
