package org.justonce.accounting.journal;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonObject;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Objects;
import org.justonce.business.BusinessTime;
import org.justonce.sql.StoredInstant;
import org.justonce.text.NullableText;

/**
 * A posted entry of the journal. It has either an amount or a write-off, so that the amounts of any
 * selection of entries add up to money at providers.
 *
 * @param valueDate the day on which the money moved, if it is known to be another; else null
 * @param amountMinor positive for money that the provider has gained
 * @param writtenOffMinor negative if a write-off is taken back
 * @param channel by which the change came; null if Justonce made it or looked it up
 * @param decidedBy the operator; null if none decided
 */
public record JournalEntry(
    JournalCursor cursor,
    LocalDate day,
    Instant bookedAt,
    LocalDate valueDate,
    EntryKind kind,
    Position position,
    long amountMinor,
    long writtenOffMinor,
    String channel,
    String decidedBy,
    EntryCategory category) {

  static final String SELECT =
      "SELECT id, entry_number, booking_day, booked_at, value_date, kind, amount_minor, channel, decided_by, is_uncaptured, %s FROM journal_entry"
          .formatted(Position.COLUMNS);

  static JournalEntry read(ResultSet row) throws SQLException {
    EntryKind kind = EntryKind.valueOf(row.getString("kind"));
    long minor = row.getLong("amount_minor");
    return new JournalEntry(
        new JournalCursor(row.getLong("entry_number"), row.getString("id")),
        JournalHead.dayOf(row.getDate("booking_day")),
        StoredInstant.of(row.getTimestamp("booked_at")),
        JournalHead.dayOf(row.getDate("value_date")),
        kind,
        Position.read(row),
        kind == EntryKind.WRITE_OFF ? 0 : minor,
        kind == EntryKind.WRITE_OFF ? minor : 0,
        row.getString("channel"),
        row.getString("decided_by"),
        EntryCategory.of(row));
  }

  /** The value date, or else the day of the booking. */
  LocalDate movedOn() {
    return valueDate == null ? BusinessTime.dayOf(bookedAt) : valueDate;
  }

  public JsonObject json() {
    return JSON.createObjectBuilder()
        .add("id", cursor.id())
        .add("day", day.toString())
        .add("bookedAt", bookedAt.toString())
        .add("valueDate", NullableText.of(Objects.toString(valueDate, null)))
        .add("kind", kind.name())
        .add("subject", position.subject().name())
        .add("amountMinor", amountMinor)
        .add("writtenOffMinor", writtenOffMinor)
        .add("currency", position.currency())
        .add("provider", NullableText.of(position.provider()))
        .add("providerRef", NullableText.of(position.providerRef()))
        .add("refundOrDisputeRef", NullableText.of(position.reversalRef()))
        .add("orderId", NullableText.of(position.orderId()))
        .add("orderReference", NullableText.of(position.orderReference()))
        .add("paymentId", NullableText.of(position.paymentId()))
        .add("tenant", NullableText.of(position.tenant()))
        .add("channel", NullableText.of(channel))
        .add("decidedBy", NullableText.of(decidedBy))
        .add("category", category.name())
        .build();
  }
}
