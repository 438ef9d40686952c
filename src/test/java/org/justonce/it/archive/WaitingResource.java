package org.justonce.it.archive;

import jakarta.enterprise.context.RequestScoped;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import java.util.stream.Stream;

/** Counts the requests on this node that wait for a concurrent request with the same key. */
@Path("/v1/test/waiting")
@RequestScoped
public class WaitingResource {

  private static final String WAITING = "org.justonce.idempotency.Patience";

  @GET
  public String count() {
    return String.valueOf(
        Thread.getAllStackTraces().values().stream()
            .filter(
                stack -> Stream.of(stack).anyMatch(frame -> frame.getClassName().equals(WAITING)))
            .count());
  }
}
