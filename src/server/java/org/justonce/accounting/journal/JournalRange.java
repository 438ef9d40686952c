package org.justonce.accounting.journal;

import java.time.LocalDate;

/**
 * The numbers of the entries that were posted for a selection's days at one moment. These entries
 * never change, so they can be read in any number of transactions.
 *
 * @param finalThrough the last day that is final; null if there is none yet
 */
public record JournalRange(
    JournalSelection selection, long firstNumber, long lastNumber, LocalDate finalThrough) {

  /** Whether all of the selected days are final. */
  public boolean isFinal() {
    return isFinal(selection.to());
  }

  public boolean isFinal(LocalDate day) {
    return finalThrough != null && !day.isAfter(finalThrough);
  }

  /** The rest of this range behind the entry. */
  public JournalRange after(JournalEntry entry) {
    return new JournalRange(selection, entry.cursor().number() + 1, lastNumber, finalThrough);
  }
}
