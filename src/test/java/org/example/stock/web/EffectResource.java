package org.example.stock.web;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.json.Json;
import jakarta.json.JsonValue;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.time.Instant;
import java.util.Objects;
import javax.naming.NamingException;
import org.example.stock.Items;
import org.example.stock.Mishaps;
import org.example.stock.jms.Mail;
import org.justonce.idempotency.Idempotent;
import org.justonce.idempotency.ShownOnce;
import org.justonce.messaging.Delivery;
import org.justonce.messaging.Inbox;
import org.justonce.messaging.Outbox;

/**
 * Runs a {@link Script} and then injects a transaction fault ("mishap"), inside an idempotent REST
 * operation, an inbox call or a JMS listener.
 */
@Path("effects/{shelf}")
@RequestScoped
public class EffectResource {

  @Inject private Clerk scriptRunner;
  @Inject private Mishaps faultInjector;
  @Inject private Inbox runInInbox;
  @Inject private Mail messaging;
  @Inject private Outbox outbox;

  @POST
  @Idempotent
  @Transactional
  public Response operation(@Context UriInfo uri, String script) throws Items.ComplaintException {
    appendEvent(uri).run();
    Response response = scriptRunner.runScript(script, shelf(uri), initialItemId(uri));
    faultInjector.injectFault(requestedFault(uri));
    return response;
  }

  @POST
  @Path("inbox")
  public String runInInbox(@Context UriInfo uri, String script) {
    try {
      runInInbox.once(
          new Delivery("deliveries", shelf(uri), script), effect(uri, script), () -> {});
      return "acknowledged";
    } catch (Throwable e) {
      return "failed";
    }
  }

  @POST
  @Path("listener")
  public String runInListener(@Context UriInfo uri, String script) throws NamingException {
    return messaging.deliverOnce(shelf(uri), shelf(uri), effect(uri, script))
        ? "acknowledged"
        : "failed";
  }

  /** Returns a token that only the first response shows, and that a replay omits. */
  @POST
  @Path("secret")
  @Idempotent
  @Transactional
  @Produces(MediaType.APPLICATION_JSON)
  public ShownOnce secret() {
    return ShownOnce.of(Json.createObjectBuilder().add("token", "hush").build(), "token");
  }

  private Runnable effect(UriInfo uri, String script) {
    String shelf = shelf(uri);
    long firstItemId = initialItemId(uri);
    Mishaps.Mishap fault = requestedFault(uri);
    Runnable appendEvent = appendEvent(uri);
    return () -> {
      appendEvent.run();
      try {
        scriptRunner.runScript(script, shelf, firstItemId);
      } catch (Items.ComplaintException e) {
        EffectResource.<RuntimeException>throwUndeclared(e);
      }
      faultInjector.injectFault(fault);
    };
  }

  /** Appends an event to the shelf's stream, if the query has the parameter {@code event}. */
  private Runnable appendEvent(UriInfo uri) {
    String shelf = shelf(uri);
    return uri.getQueryParameters().containsKey("event")
        ? () -> outbox.append(shelf, 1, "item.stocked", Instant.now(), JsonValue.EMPTY_JSON_OBJECT)
        : () -> {};
  }

  /** Throws a checked exception without declaring it, as Kotlin code and Lombok do. */
  @SuppressWarnings("unchecked")
  private static <T extends Throwable> void throwUndeclared(Throwable thrown) throws T {
    throw (T) thrown;
  }

  private static String shelf(UriInfo uri) {
    return uri.getPathParameters().getFirst("shelf");
  }

  private static long initialItemId(UriInfo uri) {
    return Long.parseLong(uri.getQueryParameters().getFirst("first"));
  }

  private static Mishaps.Mishap requestedFault(UriInfo uri) {
    return Mishaps.Mishap.valueOf(
        Objects.requireNonNullElse(uri.getQueryParameters().getFirst("mishap"), "NONE"));
  }
}
