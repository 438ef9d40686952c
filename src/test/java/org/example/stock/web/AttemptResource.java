package org.example.stock.web;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonValue;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.time.Instant;
import java.util.UUID;
import org.example.stock.Attempts;
import org.justonce.idempotency.Idempotent;
import org.justonce.messaging.Outbox;

/**
 * Counts a wrong PIN, and rejects it. The body has three words: an {@link Attempts.Way} or {@code
 * OUTBOX}, how the operation responds, and the status. No exception is declared not to roll back.
 */
@Path("attempts/{shelf}")
@RequestScoped
@Transactional
public class AttemptResource {

  @Inject private Attempts attempts;
  @Inject private Outbox outbox;
  @Context private HttpServletResponse servlet;

  @POST
  @Idempotent
  public Response checkPin(
      @PathParam("shelf") String shelf, @QueryParam("first") long firstItemId, String body)
      throws IOException, Mappers.RejectedException {
    String[] words = body.split(" ", -1);
    int status = Integer.parseInt(words[2]);
    if (words[0].equals("OUTBOX")) {
      String stream = shelf + UUID.randomUUID().toString().substring(0, 8);
      outbox.append(stream, 1, "pin.rejected", Instant.now(), JsonValue.EMPTY_JSON_OBJECT);
    } else {
      attempts.count(Attempts.Way.valueOf(words[0]), shelf, firstItemId);
    }
    return switch (words[1]) {
      case "status" -> Response.status(status).build();
      case "entity" -> Response.status(status).type(MediaType.TEXT_PLAIN).entity("no").build();
      case "servlet" -> {
        servlet.sendError(status);
        yield null;
      }
      case "checked" -> throw new Mappers.RejectedException(status);
      default -> throw new IllegalArgumentException(body);
    };
  }

  @POST
  @Path("leased")
  @Idempotent(hold = Idempotent.Hold.LEASED)
  public Response checkPinWithLease(
      @PathParam("shelf") String shelf, @QueryParam("first") long firstItemId, String body)
      throws IOException, Mappers.RejectedException {
    return checkPin(shelf, firstItemId, body);
  }

  @POST
  @Path("key-required")
  @Idempotent(keyRequired = true)
  public Response checkPinWithRequiredKey(
      @PathParam("shelf") String shelf, @QueryParam("first") long firstItemId, String body)
      throws IOException, Mappers.RejectedException {
    return checkPin(shelf, firstItemId, body);
  }
}
