package org.justonce.accounting.journal;

import java.time.LocalDate;
import java.util.List;
import java.util.function.Predicate;
import org.justonce.payment.Arrival;

/**
 * Finds the value dates of one booking's entries. An entry has the day that its reporter has named,
 * unless it only corrects a record. No money moves then, so it has the day of that record, and the
 * two cancel out by value date as well.
 *
 * @param earlier the entries that the journal has of the same money, oldest first
 */
record ValueDates(List<JournalEntry> earlier, List<Change> changes, Arrival arrival) {

  /** The value date of a change that is not the first entry of its money; null for none. */
  LocalDate of(Change change) {
    if (!correctsRecord(change)) {
      return arrival.valueDate();
    }
    Position position = change.position();
    List<JournalEntry> originals =
        earlier.stream()
            .filter(entry -> entry.kind() == position.subject())
            .filter(entry -> entry.position().isSameMovementAs(position))
            .toList();
    // A share of a split has no first entry of its own, and takes the day of the whole payment. So
    // do both sides of a payment's allocation.
    boolean isPayment = position.subject() == EntryKind.PAYMENT;
    return originals.stream()
        .filter(entry -> entry.position().hasSourceOf(position))
        .filter(any -> !isPayment || change.kind() == EntryKind.REVERSAL)
        .reduce((older, newer) -> newer)
        .or(() -> originals.stream().filter(any -> isPayment).findFirst())
        .map(JournalEntry::movedOn)
        .orElse(arrival.valueDate());
  }

  /** Only a refund that its provider reports as failed, or a won dispute, really moves back. */
  private boolean correctsRecord(Change change) {
    Position position = change.position();
    if (change.kind() == EntryKind.REVERSAL) {
      boolean isFromProvider = arrival.door() != null && arrival.door().isFromProvider();
      return position.reversalRef() == null || !isFromProvider;
    }
    // A provider's report can take the place of a merged payment, or of "marked as refunded".
    Predicate<Change> isReplaced =
        position.subject() == EntryKind.PAYMENT
            ? other -> other.kind() == EntryKind.REVERSAL
            : other -> other.position().reversalRef() == null;
    return change.kind() == EntryKind.ALLOCATION
        && changes.stream()
            .filter(other -> other.position().subject() == position.subject())
            .anyMatch(isReplaced);
  }
}
