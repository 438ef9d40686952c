package org.justonce.accounting.journal;

import static org.justonce.payment.JournalMarks.MONEY_BACK;
import static org.justonce.payment.JournalMarks.PAYMENT;

import java.sql.Date;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.justonce.business.BusinessTime;
import org.justonce.payment.Arrival;
import org.justonce.payment.Door;
import org.justonce.payment.receipt.LockedReceipt;
import org.justonce.payment.receipt.Payment;
import org.justonce.payment.receipt.Receipt;
import org.justonce.payment.receipt.ReceiptPart;
import org.justonce.payment.receipt.Reversal;
import org.justonce.platform.Database;
import org.justonce.platform.SqlChange;
import org.justonce.sql.Identifiers;
import org.justonce.sql.StoredInstant;

/**
 * Writes the journal. Each {@code record} method compares what the tables hold with what the
 * journal holds for the same money, and appends the difference. So a repeated call appends nothing.
 *
 * <p>Transaction: the caller's, whose entities must be flushed. The caller has locked the receipt
 * or order.
 */
public record Journal(Database database) {

  private static final String INSERT =
      "INSERT INTO journal_entry (id, booked_at, value_date, kind, amount_minor, channel, decided_by, is_uncaptured, %s) VALUES (%s)"
          .formatted(Position.COLUMNS, placeholders(18));

  /**
   * The entry of a new payment that pays one order, and has changed nothing else. The caller runs
   * the statement together with others, and has marked the payment row as journaled.
   */
  public static SqlChange paymentEntry(
      Payment payment, String tenant, String orderReference, Arrival arrival) {
    Position position =
        new Position(
            EntryKind.PAYMENT,
            payment.id(),
            payment.currency(),
            payment.provider(),
            payment.providerRef(),
            null,
            payment.id(),
            tenant,
            payment.orderId(),
            orderReference);
    Change change = new Change(EntryKind.PAYMENT, position, payment.amountMinor());
    return entry(change, payment.recordedAt(), arrival);
  }

  /** Records a receipt's payments, its refunds and disputes, and its orders' write-offs. */
  public void recordReceipt(LockedReceipt locked, Arrival arrival) {
    Receipt receipt = locked.current();
    List<String> paymentIds = locked.rows().stream().map(Payment::id).toList();
    // Rows are marked as journaled, so that the catch-up job leaves them alone.
    List<String> changedIds = PAYMENT.mark(database, paymentIds, PAYMENT.unjournaledCondition());
    List<String> sourceIds = new ArrayList<>(paymentIds);
    // This leaves out a refund that was deleted meanwhile, because it only released a hold.
    sourceIds.addAll(
        MONEY_BACK.mark(
            database, receipt.reversals().stream().map(Reversal::id).toList(), "1 = 1"));

    List<JournalEntry> earlier = entriesOf(sourceIds);
    Map<Position, Long> before = balanceOf(earlier);
    List<TargetAmount> after = ReceiptTargets.of(database, locked, arrival).all(before, changedIds);
    Predicate<TargetAmount> stillExists = each -> sourceIds.contains(each.position().sourceId());
    record(earlier, after.stream().filter(stillExists).toList(), arrival);
    recordWriteOffs(receipt, before.keySet().stream().map(Position::orderId), arrival);
  }

  private void recordWriteOffs(Receipt receipt, Stream<String> formerOrderIds, Arrival arrival) {
    List<String> orderIds =
        Stream.concat(formerOrderIds, receipt.parts().stream().map(ReceiptPart::orderId))
            .filter(Objects::nonNull)
            .distinct()
            .toList();
    for (WriteOffDifference writeOff : WriteOffDifference.lockAndRead(database, orderIds)) {
      // If nobody has caused an order's first write-off entry, the write-off is older than the
      // journal. It then gets the time of its payment.
      boolean isOld = writeOff.isFirst() && arrival.door() == null;
      Optional<ReceiptPart> payment = receipt.allocationOf(writeOff.orderId()).filter(any -> isOld);
      Instant at = payment.map(ReceiptPart::appliedAt).orElseGet(StoredInstant::now);
      append(writeOff.changes().stream().map(each -> entry(each, at, arrival)).toList());
    }
  }

  /**
   * Records a refund or dispute that is linked to no payment, and does nothing for any other. It
   * locks no payment, so it cannot deadlock with the payment's first report.
   */
  public void recordUnlinkedReversal(String reversalId, Arrival arrival) {
    List<String> ids = List.of(reversalId);
    if (!MONEY_BACK.mark(database, ids, "payment_id IS NULL").isEmpty()) {
      record(entriesOf(ids), new ReversalRows(database).targetOf(reversalId, arrival), arrival);
    }
  }

  /** Reverses the entries of a refund or dispute that the caller has deleted. */
  public void recordDeletedReversal(String reversalId, Arrival arrival) {
    record(entriesOf(List.of(reversalId)), List.of(), arrival);
  }

  /** Records a change of the amount that an order has written off. */
  public void recordWriteOff(String orderId, Arrival arrival) {
    for (WriteOffDifference writeOff : WriteOffDifference.lockAndRead(database, List.of(orderId))) {
      append(
          writeOff.changes().stream()
              .map(each -> entry(each, StoredInstant.now(), arrival))
              .toList());
    }
  }

  /**
   * Gives a payment or refund that a shop or an operator has recorded the value date of the
   * provider's report that confirms it. Each of its entries with another day gets a pair of
   * allocations, which add up to zero. Call it once for a record.
   */
  public void correctValueDate(String sourceId, Arrival report) {
    LocalDate day = report.valueDate();
    if (day == null || day.isAfter(BusinessTime.today())) {
      return;
    }
    Instant now = StoredInstant.now();
    List<SqlChange> pairs = new ArrayList<>();
    for (JournalEntry old : entriesOf(List.of(sourceId))) {
      if (old.kind() != EntryKind.ALLOCATION && !old.movedOn().equals(day)) {
        Change out = new Change(EntryKind.ALLOCATION, old.position(), -old.amountMinor());
        pairs.add(entry(out, now, report.withValueDate(old.movedOn())));
        pairs.add(entry(new Change(out.kind(), out.position(), old.amountMinor()), now, report));
      }
    }
    append(pairs);
  }

  /**
   * As {@link #correctValueDate}, for one share of a record that was split. The share has no entry
   * of its own arrival: its amount has come with the record's.
   */
  public void correctValueDateOfShare(String shareId, String recordId, Arrival report) {
    LocalDate day = report.valueDate();
    LocalDate recordedDay = valueDateOf(recordId);
    if (day == null || recordedDay == null || recordedDay.equals(day)) {
      return;
    }
    Instant now = StoredInstant.now();
    List<SqlChange> pairs = new ArrayList<>();
    balanceOf(entriesOf(List.of(shareId)))
        .forEach(
            (position, minor) -> {
              if (minor != 0) {
                Change out = new Change(EntryKind.ALLOCATION, position, -minor);
                pairs.add(entry(out, now, report.withValueDate(recordedDay)));
                pairs.add(entry(new Change(out.kind(), position, minor), now, report));
              }
            });
    append(pairs);
  }

  /** The day on which a payment or refund moved, as its first entry says; null if it has none. */
  public LocalDate valueDateOf(String sourceId) {
    return entriesOf(List.of(sourceId)).stream()
        .findFirst()
        .map(JournalEntry::movedOn)
        .orElse(null);
  }

  /** Returns the orders that these payments have ever paid. An id may occur several times. */
  public Stream<String> orderIdsOf(List<String> paymentIds) {
    return entriesOf(paymentIds).stream()
        .map(entry -> entry.position().orderId())
        .filter(Objects::nonNull);
  }

  /**
   * Appends the entries that bring the journal's balance to the targets. The first entry of a
   * payment, refund or dispute has the time and channel of its report. All others have those of
   * this change.
   */
  private void record(List<JournalEntry> earlier, List<TargetAmount> targets, Arrival arrival) {
    Map<Position, Long> before = balanceOf(earlier);
    Map<Position, Long> after = new LinkedHashMap<>();
    Map<Position, TargetAmount> newSources = new LinkedHashMap<>();
    for (TargetAmount target : targets) {
      Position position = target.position();
      after.put(position, target.amountMinor());
      if (before.keySet().stream().noneMatch(position::hasSourceOf)) {
        newSources.put(position, target);
      }
    }
    Instant now = StoredInstant.now();
    List<SqlChange> entries = new ArrayList<>();
    ValueDates valueDates = new ValueDates(earlier, Change.between(before, after), arrival);
    for (Change change : valueDates.changes()) {
      TargetAmount first = newSources.get(change.position());
      entries.add(
          first == null || change.kind() == EntryKind.ALLOCATION
              ? entry(change, now, arrival.withValueDate(valueDates.of(change)))
              : entry(change, first.since(), first.origin()));
    }
    append(entries);
  }

  private List<JournalEntry> entriesOf(List<String> sourceIds) {
    String condition =
        " WHERE source_id IN (%s) ORDER BY id".formatted(placeholders(sourceIds.size()));
    return database.readWithoutWaiting(
        JournalEntry.SELECT + condition, JournalEntry::read, sourceIds.toArray());
  }

  private static Map<Position, Long> balanceOf(List<JournalEntry> entries) {
    Map<Position, Long> balance = new LinkedHashMap<>();
    entries.forEach(entry -> balance.merge(entry.position(), entry.amountMinor(), Math::addExact));
    return balance;
  }

  public void append(List<SqlChange> entries) {
    if (!entries.isEmpty()) {
      database.executeBatch(INSERT, entries.stream().map(each -> each.values().toArray()).toList());
    }
  }

  private static SqlChange entry(Change change, Instant at, Arrival arrival) {
    LocalDate day = arrival.valueDate();
    // A later day comes from a wrong clock. The booking's own day is shown only for an operator's
    // payment.
    boolean isEntered = arrival.door() == Door.OPERATOR && change.kind() == EntryKind.PAYMENT;
    boolean hasValueDate = day != null && (isEntered || day.isBefore(BusinessTime.dayOf(at)));
    List<Object> values = new ArrayList<>();
    Collections.addAll(
        values,
        Identifiers.next(),
        Timestamp.from(at),
        hasValueDate ? Date.valueOf(day) : null,
        change.kind().name(),
        change.amountMinor(),
        Objects.toString(arrival.door(), null),
        arrival.actor(),
        change.isUncaptured() ? 1 : null);
    values.addAll(change.position().values());
    return new SqlChange(INSERT, values);
  }

  public static String placeholders(int count) {
    return String.join(", ", Collections.nCopies(count, "?"));
  }
}
