package org.justonce.operations;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import jakarta.ws.rs.core.Response;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.justonce.messaging.ConsumedQueue;
import org.justonce.messaging.DeadLetter;
import org.justonce.messaging.DeadLetterId;
import org.justonce.messaging.DeadLetters;
import org.justonce.messaging.MessagingProblem;
import org.justonce.messaging.Redrive;
import org.justonce.paging.PageRequest;
import org.justonce.paging.QueryParameter;
import org.justonce.platform.Problem;
import org.justonce.text.NullableText;

/**
 * Responds to operators' requests about the dead letters of one destination. Each method may also
 * throw a problem with 503.
 *
 * @param moreFields adds what the application knows of a dead letter
 */
public record DeadLetterResponses(
    DeadLetters letters, ConsumedQueue from, BiConsumer<DeadLetter, JsonObjectBuilder> moreFields) {

  /** 200 with a page, in the broker's order; the Link header leads to the next page; 400. */
  public Response list(String messageId, PageRequest page) {
    return page.respond(
        limit ->
            letters.list(
                from,
                QueryParameter.text("messageId", messageId),
                page.after(DeadLetterId::decode),
                limit),
        letter -> json(letter).build(),
        last -> last.message().id().encode());
  }

  /** 200 with the dead letter and more of its text; 404. */
  public Response read(String id) {
    return find(id).map(this::json).map(Success::ok).orElseGet(DeadLetterResponses::notFound);
  }

  /** 200 with what has become of it, also when it is no longer dead; 404. */
  public Response redrive(String id, Function<DeadLetterId, Redrive> change) {
    Optional<DeadLetterId> letter = DeadLetterId.decode(id);
    Redrive outcome = letter.map(change).orElse(Redrive.UNKNOWN);
    return outcome == Redrive.UNKNOWN
        ? notFound()
        : Success.ok(Success.outcome(outcome).add("messageId", letter.orElseThrow().name()));
  }

  /** 200 if this request has deleted it; else 404. */
  Response discard(String id, Predicate<DeadLetter> change) {
    return find(id).filter(change).isPresent()
        ? Success.ok(JSON.createObjectBuilder().add("outcome", "DISCARDED"))
        : notFound();
  }

  private Optional<DeadLetter> find(String id) {
    return DeadLetterId.decode(id).flatMap(known -> letters.find(from, known));
  }

  private JsonObjectBuilder json(DeadLetter letter) {
    DeadLetter.DeadMessage message = letter.message();
    JsonObjectBuilder json =
        JSON.createObjectBuilder()
            .add("id", message.id().encode())
            .add("messageId", message.id().name())
            .add("brokersId", NullableText.of(message.brokersId()))
            .add("queue", message.queue())
            .add("recipient", NullableText.of(message.id().recipient()))
            .add("sentAt", message.sentAt().toString())
            .add("expiredAt", NullableText.of(message.expiredAt()))
            .add("failure", letter.failure().map(DeadLetterResponses::json).orElse(JsonValue.NULL))
            .add("type", NullableText.of(message.type()))
            .add("correlationId", NullableText.of(message.correlationId()))
            .add("priority", message.priority())
            .add("persistent", message.persistent())
            .add("text", NullableText.of(message.text()))
            .add("textLength", message.length());
    moreFields.accept(letter, json);
    return json;
  }

  private static JsonValue json(DeadLetter.Failure failure) {
    return JSON.createObjectBuilder()
        .add("reason", failure.reason())
        .add("deliveryCount", failure.deliveryCount())
        .add("failedAt", failure.failedAt().toString())
        .build();
  }

  private static Response notFound() {
    return Problem.of(MessagingProblem.DEAD_LETTER_NOT_FOUND, "No dead letter has this id.")
        .toResponse();
  }
}
