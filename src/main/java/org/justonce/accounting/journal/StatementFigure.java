package org.justonce.accounting.journal;

/** The figures of a period's statement, each of which is the sum of certain journal entries. */
public enum StatementFigure {
  RECEIVED("Received", EntryKind.PAYMENT, null),
  REFUNDED("Refunded", EntryKind.REFUND, null),
  DISPUTED("Disputed", EntryKind.DISPUTE, null),
  REVERSED("Reversed", EntryKind.REVERSAL, null),
  /** This is zero, unless money has passed between the selected tenant and another, or none. */
  REALLOCATED("Applied from or to elsewhere", EntryKind.ALLOCATION, null),
  NET("Net change", null, null),
  UNALLOCATED_AT_START("Unallocated at the start", null, false),
  ALLOCATED("Net applied to orders", null, true),
  UNALLOCATED_AT_END("Unallocated at the end", null, false),
  WRITTEN_OFF("Written off", EntryKind.WRITE_OFF, null);

  private final String title;
  private final EntryKind kind;
  private final Boolean isAllocated;

  StatementFigure(String title, EntryKind kind, Boolean isAllocated) {
    this.title = title;
    this.kind = kind;
    this.isAllocated = isAllocated;
  }

  public String title() {
    return title;
  }

  /** The kind of the figure's entries; null for all that move money. */
  public EntryKind kind() {
    return kind;
  }

  /** Whether the figure's entries belong to orders; null if that does not matter. */
  public Boolean isAllocated() {
    return isAllocated;
  }

  /** Whether the figure also includes the entries before the period. */
  public boolean isBalance() {
    return this == UNALLOCATED_AT_START || this == UNALLOCATED_AT_END;
  }

  public boolean includes(JournalTotal total) {
    return (total.day() == null ? isBalance() : this != UNALLOCATED_AT_START)
        && (kind == null ? total.kind() != EntryKind.WRITE_OFF : total.kind() == kind)
        && (isAllocated == null || isAllocated == total.isAllocated());
  }
}
