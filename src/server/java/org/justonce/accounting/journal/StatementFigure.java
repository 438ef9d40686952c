package org.justonce.accounting.journal;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.justonce.accounting.report.ReportPeriod;

/** The figures of a period's statement, each of which is the sum of certain journal entries. */
public enum StatementFigure {
  RECEIVED("Received", EntryKind.PAYMENT, null),
  REFUNDED("Refunded", EntryKind.REFUND, null),
  DISPUTED("Disputed", EntryKind.DISPUTE, null),
  REVERSED("Reversed", EntryKind.REVERSAL, null),
  /** This is zero, unless money has passed between the selected tenant and another, or none. */
  REALLOCATED("Applied from or to elsewhere", EntryKind.ALLOCATION, null),
  NET("Net change", null, null),
  BOOKED_LATER("Plus booked later for these days", null, null),
  OF_EARLIER_DAYS("Less booked for earlier days", null, null),
  NET_BY_VALUE_DATE("Net change by value date", null, null),
  UNALLOCATED_AT_START("Unapplied at the start", null, false),
  ALLOCATED("Net applied to orders", null, true),
  UNKNOWN_PAYMENTS("Refunds and disputes of unknown payments", null, false),
  /** This is not shown. It keeps those refunds and disputes out of the unallocated money. */
  UNKNOWN_PAYMENTS_BEFORE("", null, false),
  UNALLOCATED_AT_END("Unapplied at the end", null, false),
  WRITTEN_OFF("Written off", EntryKind.WRITE_OFF, null),
  NOT_CAPTURED("Not captured", EntryKind.WRITE_OFF, null);

  /** The figures that the days' totals cannot tell. */
  static final List<StatementFigure> SUMMED_FROM_ENTRIES =
      List.of(
          BOOKED_LATER, OF_EARLIER_DAYS, UNKNOWN_PAYMENTS, UNKNOWN_PAYMENTS_BEFORE, NOT_CAPTURED);

  private final String title;
  private final EntryKind kind; // Null stands for all kinds that move money.
  private final Boolean isAllocated; // Null if it does not matter whether entries have an order.

  StatementFigure(String title, EntryKind kind, Boolean isAllocated) {
    this.title = title;
    this.kind = kind;
    this.isAllocated = isAllocated;
  }

  public String title() {
    return title;
  }

  /** The parameters of {@link JournalSelection#read} that select the figure's entries. */
  public Map<String, String> parameters(ReportPeriod period) {
    Map<String, Object> values = new LinkedHashMap<>();
    values.put("from", isBalance() ? null : period.from());
    values.put("to", period.to());
    values.put("kind", kind);
    values.put("allocated", isAllocated);
    values.put(
        "category",
        switch (this) {
          case UNKNOWN_PAYMENTS, UNKNOWN_PAYMENTS_BEFORE -> EntryCategory.UNKNOWN_PAYMENT;
          case NOT_CAPTURED -> EntryCategory.NOT_CAPTURED;
          case UNALLOCATED_AT_START, UNALLOCATED_AT_END, WRITTEN_OFF -> EntryCategory.ORDINARY;
          default -> null;
        });
    switch (this) {
      case UNALLOCATED_AT_START, UNKNOWN_PAYMENTS_BEFORE ->
          values.put("to", period.from().minusDays(1));
      case OF_EARLIER_DAYS -> values.put("valueTo", period.from().minusDays(1));
      case BOOKED_LATER -> {
        values.put("from", period.to().plusDays(1));
        values.put("valueFrom", period.from());
        values.put("valueTo", values.remove("to"));
      }
      default -> {}
    }
    Map<String, String> parameters = new LinkedHashMap<>();
    values.forEach((name, value) -> parameters.put(name, Objects.toString(value, null)));
    return parameters;
  }

  /** Whether the figure also includes the entries before the period. */
  private boolean isBalance() {
    return this == UNALLOCATED_AT_START
        || this == UNALLOCATED_AT_END
        || this == UNKNOWN_PAYMENTS_BEFORE;
  }

  /** Returns 1 if the total adds to this figure, -1 if it is deducted, and otherwise 0. */
  int signOf(JournalTotal total) {
    if (total.figure() == null) {
      return includes(total) && !SUMMED_FROM_ENTRIES.contains(this) ? 1 : 0;
    }
    boolean isDeducted =
        switch (total.figure()) {
          case OF_EARLIER_DAYS -> this == NET_BY_VALUE_DATE;
          case UNKNOWN_PAYMENTS -> this == UNALLOCATED_AT_END;
          case UNKNOWN_PAYMENTS_BEFORE ->
              this == UNALLOCATED_AT_START || this == UNALLOCATED_AT_END;
          case NOT_CAPTURED -> this == WRITTEN_OFF;
          default -> false;
        };
    if (isDeducted) {
      return -1;
    }
    return total.figure() == this || (total.figure() == BOOKED_LATER && this == NET_BY_VALUE_DATE)
        ? 1
        : 0;
  }

  private boolean includes(JournalTotal total) {
    return (total.day() == null ? isBalance() : this != UNALLOCATED_AT_START)
        && (kind == null ? total.kind() != EntryKind.WRITE_OFF : total.kind() == kind)
        && (isAllocated == null || isAllocated == total.isAllocated());
  }
}
