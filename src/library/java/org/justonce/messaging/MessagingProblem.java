package org.justonce.messaging;

import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import org.justonce.platform.ProblemType;
import org.justonce.problem.ProblemCatalog;

/**
 * Why a message is rejected, or dead letters and events of the outbox cannot be shown or changed.
 */
public enum MessagingProblem implements ProblemType {
  BROKER_UNAVAILABLE(
      "broker-unavailable",
      503,
      "The message broker is unavailable",
      "The broker did not answer, closed the connection or refused the request. The server's log"
          + " says why. Each message is still in place or was sent again. None is lost or"
          + " duplicated.",
      "Send the same request again after the time in Retry-After. Messages that were already sent"
          + " again are not sent twice."),
  DEAD_LETTER_QUEUE_MISSING(
      "dead-letter-queue-missing",
      503,
      "The broker has no such dead letter queue",
      "The broker responds, but has no queue of the name under which dead letters are looked for.",
      "Create the queue, or set justonce.messages.dead-letter-queue to the name that it has."),
  DEAD_LETTER_NOT_FOUND(
      "dead-letter-not-found",
      404,
      "Dead letter not found",
      "No dead letter has this id, and no earlier failure of such a message is known. Nothing was"
          + " sent.",
      "Check the id in the list of dead letters. A message gets a new id each time it becomes a"
          + " dead letter."),
  MESSAGE_ID_REUSED(
      "message-id-reused",
      409,
      "The message id was already used for another body",
      "An earlier message or webhook had the same id but another body. The first one counts; this one had no"
          + " effect.",
      "Give each message its own id. When you repeat one, send exactly the same body."),
  OUTBOX_EVENT_NOT_FOUND(
      "outbox-event-not-found",
      404,
      "Event not found",
      "No event has this id, or it was sent long ago and has been deleted.",
      "Check the id in the list of events. It is also the `id` in the message."),
  OUTBOX_EVENT_CLAIMED(
      "outbox-event-claimed",
      409,
      "This event is being sent",
      "A node is sending the events of this stream, and may already have sent this one. Nothing was"
          + " changed.",
      "Read the event again after a few seconds. If it was not sent, send the request again with a"
          + " new key."),
  OUTBOX_EVENT_BEHIND_ANOTHER(
      "outbox-event-behind-another",
      409,
      "An earlier event of this stream is waiting",
      "Only the first waiting event of a stream can be discarded. Nothing was changed.",
      "Retry or discard the earlier events first. To keep this one back until then, park it.");

  private final Description description;

  MessagingProblem(String code, int status, String title, String explanation, String remedy) {
    this.description = new Description(code, status, title, explanation, remedy);
  }

  @Override
  public Description description() {
    return description;
  }

  /** The pages of these problems. */
  @ApplicationScoped
  public static class Catalog implements ProblemCatalog {
    @Override
    public List<MessagingProblem> types() {
      return List.of(MessagingProblem.values());
    }
  }
}
