package org.justonce.operations;

import static org.justonce.text.SharedJson.JSON;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import jakarta.ws.rs.core.Response;
import java.util.function.Function;
import org.justonce.idempotency.RecordId;
import org.justonce.idempotency.administration.IdempotencyRecords;
import org.justonce.idempotency.administration.IdempotencyRecords.Expiry;
import org.justonce.idempotency.administration.IdempotencyRecords.Release;
import org.justonce.idempotency.administration.RecordCursor;
import org.justonce.idempotency.administration.RecordFilter;
import org.justonce.idempotency.administration.StoredRecord;
import org.justonce.paging.PageRequest;
import org.justonce.platform.Problem;
import org.justonce.text.NullableText;

/**
 * Responds to operators' requests about idempotency records. Each change is a function of the
 * record's id, so that its caller can record who made it.
 */
@ApplicationScoped
public class RecordResponses {

  @Inject private IdempotencyRecords records;

  /** 200 with a page of records; the Link header leads to the next page; 400. */
  public Response list(RecordFilter filter, PageRequest page) {
    RecordCursor after = page.after(RecordCursor::decode);
    return page.respond(
        limit -> records.list(filter, after, limit),
        record -> json(record).build(),
        last -> last.cursor().encode());
  }

  /** 200 with the record, and the hash of its response's body; 404. */
  public Response read(String id) {
    return RecordId.decode(id)
        .flatMap(records::find)
        .map(
            record ->
                json(record).add("bodySha256", NullableText.of(records.bodyHash(record.id()))))
        .map(Success::ok)
        .orElseGet(RecordResponses::notFound);
  }

  /** 200, also when no request holds the key; 404, 409. */
  public Response release(String id, Function<RecordId, Release> change) {
    Release outcome = RecordId.decode(id).map(change).orElse(Release.UNKNOWN);
    return switch (outcome) {
      case RELEASED, NOT_HELD -> Success.ok(Success.outcome(outcome));
      case HELD_BY_ANOTHER -> held("Another request is using the key.");
      case UNKNOWN -> notFound();
    };
  }

  /** 200, also when it was expired before; 404, 409. */
  public Response expire(String id, Function<RecordId, Expiry> change) {
    Expiry outcome = RecordId.decode(id).map(change).orElse(Expiry.UNKNOWN);
    return switch (outcome) {
      case EXPIRED, ALREADY_EXPIRED -> Success.ok(Success.outcome(outcome));
      case RUNNING -> held("A request is using the key.");
      case UNKNOWN -> notFound();
    };
  }

  private static JsonObjectBuilder json(StoredRecord record) {
    return JSON.createObjectBuilder()
        .add("id", record.id().encode())
        .add("tenant", record.id().tenant())
        .add("key", record.id().key())
        .add("state", record.state().name())
        .add("fingerprint", record.fingerprint())
        .add("owner", NullableText.of(record.owner()))
        .add("leaseUntil", NullableText.of(record.leaseUntil()))
        .add("status", number(record.status()))
        .add("bodyBytes", number(record.bodyBytes()))
        .add("createdAt", record.createdAt().toString())
        .add("completedAt", NullableText.of(record.completedAt()))
        .add("expiresAt", record.expiresAt().toString());
  }

  private static JsonValue number(Number number) {
    return number == null ? JsonValue.NULL : JSON.createValue(number.longValue());
  }

  private static Response held(String detail) {
    return Problem.of(RecordProblem.RECORD_HELD, detail).toResponse();
  }

  private static Response notFound() {
    return Problem.of(RecordProblem.RECORD_NOT_FOUND, "No record has this id.").toResponse();
  }
}
