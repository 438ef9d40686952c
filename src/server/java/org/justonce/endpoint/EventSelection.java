package org.justonce.endpoint;

import java.time.Instant;
import org.justonce.node.json.RequestDocument;
import org.justonce.node.json.TimestampField;
import org.justonce.sql.Identifiers;
import org.justonce.sql.StoredInstant;

/**
 * Selects the events to resend: one event, or all events of a time span.
 *
 * @param eventId null for a span
 * @param from the start of the span, inclusive
 * @param to the end of the span, exclusive; null for now
 */
public record EventSelection(String eventId, Instant from, Instant to) {

  /** Parses {@code eventId}, {@code from} and {@code to}, and adds any errors to the document. */
  public static EventSelection read(RequestDocument document) {
    int errorsBefore = document.errors().size();
    EventSelection selection =
        new EventSelection(
            Identifiers.inSmallLetters(document.optionalText("eventId")),
            TimestampField.readOptional(document, "from"),
            TimestampField.readOptional(document, "to"));
    if (document.errors().size() == errorsBefore) {
      selection.validate(document);
    }
    return selection;
  }

  private void validate(RequestDocument document) {
    if (eventId != null) {
      if (from != null || to != null) {
        document.note("eventId", "form", "must not be given together with a span of time");
      } else if (!Identifiers.isWellFormed(eventId)) {
        document.note("eventId", "form", "must be a UUID");
      }
    } else if (from == null) {
      document.note("from", "required", "is required, unless one event is named");
    } else if (from.isAfter(StoredInstant.now())) {
      document.note("from", "range", "must be in the past; times are in UTC");
    } else if (to != null && !to.isAfter(from)) {
      document.note("to", "range", "must be after the start");
    }
  }
}
