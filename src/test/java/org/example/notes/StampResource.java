package org.example.notes;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Path;
import org.justonce.idempotency.Idempotent;

/** An idempotent resource that inherits its {@code @POST} annotation from an interface. */
@Path("stamps")
@RequestScoped
@Idempotent
public class StampResource implements Stamps {

  @Inject private Counter counter;

  @Override
  public String stamp() {
    return String.valueOf(counter.next());
  }
}
