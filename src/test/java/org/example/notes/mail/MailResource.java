package org.example.notes.mail;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonValue;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import java.time.Instant;
import org.justonce.messaging.Delivery;
import org.justonce.messaging.EventFilter;
import org.justonce.messaging.Inbox;
import org.justonce.messaging.MessageFilter;
import org.justonce.messaging.MessageQueries;
import org.justonce.messaging.Outbox;
import org.justonce.messaging.OutboxEvents;
import org.justonce.messaging.retry.MessageFailures;

/** Processes each message ("letter") once through the inbox, and appends an outbox event. */
@Path("mail/{id}")
@RequestScoped
@Transactional
public class MailResource {

  @Inject private Inbox inbox;
  @Inject private Outbox outbox;
  @Inject private MessageFailures failures;
  @Inject private MessageQueries messages;
  @Inject private OutboxEvents events;

  @POST
  public String processOnce(@PathParam("id") String id, String body) {
    return inbox.once(new Delivery("mail", id, body), () -> appendEvent(id)).orElse("duplicate");
  }

  private String appendEvent(String id) {
    outbox.append(id, 1, "letter.taken", Instant.now(), JsonValue.EMPTY_JSON_OBJECT);
    return "taken";
  }

  @POST
  @Path("failures")
  public void recordFailure(@PathParam("id") String id, String reason) {
    failures.note(new Delivery("mail", id, "a letter"), 1, reason);
  }

  /** Counts the message's inbox entries ("taken"), failures and outbox events ("told"). */
  @GET
  public String describeCounts(@PathParam("id") String id) {
    MessageFilter byMessageId = new MessageFilter("mail", id, null, null);
    return "%d taken, %d failed, %d told"
        .formatted(
            messages.taken(byMessageId, null, 10).size(),
            messages.failed(byMessageId, null, 10).size(),
            events
                .list(new EventFilter(null, id, null), OutboxEvents.Order.OLDEST, null, 10)
                .size());
  }
}
