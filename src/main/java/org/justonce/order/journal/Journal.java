package org.justonce.order.journal;

import java.sql.Date;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.justonce.order.receipt.OrderBalance;
import org.justonce.order.receipt.Receipt;
import org.justonce.order.receipt.ReceiptPart;
import org.justonce.order.receipt.ReceiptStore;
import org.justonce.order.receipt.Reversal;
import org.justonce.order.value.Arrival;
import org.justonce.order.value.PaymentFact;
import org.justonce.platform.Database;
import org.justonce.platform.Identifiers;
import org.justonce.platform.SqlChange;
import org.justonce.platform.SqlQuery;
import org.justonce.platform.StoredInstant;

/**
 * Writes the journal. Each method compares what the tables hold with what the journal holds for the
 * same money, and appends the difference. So a repeated call appends nothing.
 *
 * <p>Transaction: the caller's, whose entities must be flushed. Concurrent calls for the same money
 * wait for each other.
 */
public record Journal(Database database) {

  private static final String INSERT =
      "INSERT INTO journal_entry (id, booked_at, value_date, kind, amount_minor, channel, decided_by, %s) VALUES (%s)"
          .formatted(Position.COLUMNS, placeholders(17));

  private static final String WRITE_OFF =
      """
      SELECT o.*, (SELECT SUM(e.amount_minor) FROM journal_entry e WHERE e.source_id = o.id) AS journaled_minor
      FROM (SELECT id, tenant, reference, currency, status, total_minor, paid_minor, lost_minor, written_off_minor
      FROM customer_order WHERE id = ?) o""";

  private record WriteOff(Change change, boolean isFirst) {}

  /**
   * The entry of a new payment that pays one order, and has changed nothing else. The caller runs
   * the statement together with others, and has marked the payment row as journaled.
   */
  public static SqlChange paymentEntry(
      String paymentId,
      PaymentFact payment,
      String tenant,
      String orderReference,
      Arrival arrival,
      Instant at) {
    Position position =
        new Position(
            EntryKind.PAYMENT,
            paymentId,
            payment.currency(),
            payment.provider(),
            payment.providerRef(),
            null,
            paymentId,
            tenant,
            payment.orderId(),
            orderReference);
    return entry(new Change(EntryKind.PAYMENT, position, payment.amountMinor()), at, arrival);
  }

  /** Records a readable payment's receipt, its refunds and disputes, and its orders' write-offs. */
  public void recordReceipt(String paymentId, Arrival arrival) {
    ReceiptStore receipts = new ReceiptStore(database);
    List<String> paymentIds = receipts.lockMembersOf(paymentId);
    List<String> reversalIds =
        receipts.of(paymentId).reversals().stream().map(Reversal::id).toList();
    // A row that changes after it was marked is recorded again later, so the marks come first.
    SourceTable.PAYMENT.mark(database, paymentIds, SourceTable.PAYMENT.isUnjournaled());
    lockAndMark(reversalIds);

    Receipt receipt = receipts.of(paymentId);
    ReceiptHoldings holdings = ReceiptHoldings.load(database, receipt, paymentIds, arrival);
    List<String> sourceIds = Stream.concat(paymentIds.stream(), reversalIds.stream()).toList();
    Map<Position, Long> before = record(sourceIds, holdings.all(), arrival);
    Stream.concat(
            before.keySet().stream().map(Position::orderId),
            receipt.parts().stream().map(ReceiptPart::orderId))
        .filter(Objects::nonNull)
        .distinct()
        .sorted()
        .forEach(
            orderId ->
                recordWriteOff(
                    orderId,
                    arrival,
                    arrival.door() == null ? holdings.appliedAt(orderId) : StoredInstant.now()));
  }

  /** Records a refund or dispute, also one whose payment is unknown, or that has been deleted. */
  public void recordReversal(String reversalId, Arrival arrival) {
    ReceiptStore receipts = new ReceiptStore(database);
    Optional<String> paymentId = receipts.paymentOfReversal(reversalId);
    if (paymentId.isEmpty()) {
      lockAndMark(List.of(reversalId));
      // The payment may have arrived and taken the reversal while this waited for the row.
      paymentId = receipts.paymentOfReversal(reversalId);
    }
    if (paymentId.filter(id -> receipts.of(id).reversal(reversalId).isPresent()).isPresent()) {
      recordReceipt(paymentId.get(), arrival);
      return;
    }
    lockAndMark(List.of(reversalId));
    String sql =
        """
        SELECT b.id, b.kind, b.currency, b.provider, b.provider_ref, b.back_ref, b.order_id, b.amount_minor, b.told_at,
        o.tenant, o.reference FROM money_back b LEFT JOIN customer_order o ON o.id = b.order_id
        WHERE b.id = ? AND b.state NOT IN ('FAILED', 'WON')""";
    record(
        List.of(reversalId),
        database.readWithoutWaiting(sql, row -> withoutReceipt(row, arrival), reversalId),
        arrival);
  }

  /** Records a change of the amount that an order has written off. */
  public void recordWriteOff(String orderId, Arrival arrival) {
    recordWriteOff(orderId, arrival, StoredInstant.now());
  }

  private void recordWriteOff(String orderId, Arrival arrival, Instant since) {
    if (readWriteOff(orderId).change().amountMinor() == 0) {
      return;
    }
    // The caller has locked the orders that it changes, but another's write-off may be unrecorded.
    database.lock(
        new SqlQuery<>("SELECT id FROM customer_order WHERE id = ?", row -> true), orderId);
    WriteOff writeOff = readWriteOff(orderId);
    if (writeOff.change().amountMinor() != 0) {
      Instant at = writeOff.isFirst() ? since : StoredInstant.now();
      append(List.of(entry(writeOff.change(), at, arrival)));
    }
  }

  private WriteOff readWriteOff(String orderId) {
    return database.readWithoutWaiting(WRITE_OFF, Journal::writeOffOf, orderId).get(0);
  }

  private static WriteOff writeOffOf(ResultSet row) throws SQLException {
    OrderBalance balance =
        OrderBalance.ofColumns(
            row.getString("status").equals("PAID"),
            row.getLong("total_minor"),
            row.getObject("paid_minor", Long.class),
            0,
            0,
            row.getLong("lost_minor"),
            row.getObject("written_off_minor", Long.class));
    String orderId = row.getString("id");
    Position position =
        new Position(
            EntryKind.WRITE_OFF,
            orderId,
            row.getString("currency"),
            null,
            null,
            null,
            null,
            row.getString("tenant"),
            orderId,
            row.getString("reference"));
    long differenceMinor = balance.writtenOffMinor() - row.getLong("journaled_minor");
    return new WriteOff(
        new Change(EntryKind.WRITE_OFF, position, differenceMinor),
        row.getObject("journaled_minor") == null);
  }

  private static Holding withoutReceipt(ResultSet row, Arrival arrival) throws SQLException {
    return new Holding(
        new Position(
            EntryKind.valueOf(row.getString("kind")),
            row.getString("id"),
            row.getString("currency"),
            row.getString("provider"),
            row.getString("provider_ref"),
            row.getString("back_ref"),
            null,
            row.getString("tenant"),
            row.getString("order_id"),
            row.getString("reference")),
        -row.getLong("amount_minor"),
        StoredInstant.of(row.getTimestamp("told_at")),
        arrival);
  }

  private void lockAndMark(List<String> reversalIds) {
    SourceTable.MONEY_BACK.mark(database, reversalIds, "1 = 1");
  }

  /** Appends what the sources' entries lack of their holdings, and returns the former balance. */
  private Map<Position, Long> record(
      List<String> sourceIds, List<Holding> holdings, Arrival arrival) {
    Map<Position, Long> before = balanceOf(sourceIds);
    Map<Position, Long> after = new LinkedHashMap<>();
    Map<Position, Holding> newSources = new LinkedHashMap<>();
    for (Holding holding : holdings) {
      Position position = holding.position();
      if (sourceIds.contains(position.sourceId())) {
        after.put(position, holding.amountMinor());
        if (before.keySet().stream().noneMatch(position::hasSourceOf)) {
          newSources.put(position, holding);
        }
      }
    }
    Instant now = StoredInstant.now();
    List<SqlChange> entries = new ArrayList<>();
    for (Change change : Change.between(before, after)) {
      Holding first = newSources.get(change.position());
      entries.add(
          first == null || change.kind() == EntryKind.ALLOCATION
              ? entry(change, now, arrival)
              : entry(change, first.since(), first.origin()));
    }
    append(entries);
    return before;
  }

  private Map<Position, Long> balanceOf(List<String> sourceIds) {
    Map<Position, Long> balance = new LinkedHashMap<>();
    database
        .readWithoutWaiting(
            "SELECT id, amount_minor, %s FROM journal_entry WHERE source_id IN (%s) ORDER BY id"
                .formatted(Position.COLUMNS, placeholders(sourceIds.size())),
            row -> Map.entry(Position.read(row), row.getLong("amount_minor")),
            sourceIds.toArray())
        .forEach(entry -> balance.merge(entry.getKey(), entry.getValue(), Math::addExact));
    return balance;
  }

  void append(List<SqlChange> entries) {
    if (!entries.isEmpty()) {
      database.executeBatch(INSERT, entries.stream().map(each -> each.values().toArray()).toList());
    }
  }

  private static SqlChange entry(Change change, Instant at, Arrival arrival) {
    List<Object> values = new ArrayList<>();
    Collections.addAll(
        values,
        Identifiers.next(),
        Timestamp.from(at),
        arrival.valueDate() == null ? null : Date.valueOf(arrival.valueDate()),
        change.kind().name(),
        change.amountMinor(),
        Objects.toString(arrival.door(), null),
        arrival.actor());
    values.addAll(change.position().values());
    return new SqlChange(INSERT, values);
  }

  static String placeholders(int count) {
    return String.join(", ", Collections.nCopies(count, "?"));
  }
}
