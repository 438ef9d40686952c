package org.justonce.it.archive;

import jakarta.enterprise.context.RequestScoped;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import java.util.stream.Stream;

/** Counts this node's requests that wait for another request with the same idempotency key. */
@Path("/v1/test/waiting")
@RequestScoped
public class WaitingResource {

  private static final String WAIT_LOOP_CLASS = "org.justonce.idempotency.admission.Patience";

  @GET
  public String count() {
    return String.valueOf(
        Thread.getAllStackTraces().values().stream()
            .filter(
                stack ->
                    Stream.of(stack)
                        .anyMatch(frame -> frame.getClassName().equals(WAIT_LOOP_CLASS)))
            .count());
  }
}
