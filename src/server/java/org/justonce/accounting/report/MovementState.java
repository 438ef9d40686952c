package org.justonce.accounting.report;

import java.util.Optional;

/** The state of a payment, refund or dispute, and the report column that includes it. */
public enum MovementState {
  /** A payment that pays an order. */
  APPLIED("payment", ReportColumn.APPLIED),
  /** A payment that no order accepted, and that waits for an operator. */
  UNAPPLIED("payment", ReportColumn.UNAPPLIED),
  /** A payment that paid no order and was sent back. */
  REFUNDED("payment", ReportColumn.UNAPPLIED_REFUNDED),
  /** A refund that its provider has reported. */
  DONE("refund", ReportColumn.REFUNDS),
  /** A refund that an operator has recorded and no provider has reported. */
  NOTED("refund", ReportColumn.REFUNDS),
  /** A refund that could not be made, or that the bank returned. */
  FAILED("refund", null),
  /** A dispute that is not decided. */
  OPEN("dispute", ReportColumn.DISPUTED),
  LOST("dispute", ReportColumn.DISPUTED),
  WON("dispute", null);

  private final String type;
  private final ReportColumn reportColumn;

  MovementState(String type, ReportColumn reportColumn) {
    this.type = type;
    this.reportColumn = reportColumn;
  }

  /** Returns "payment", "refund" or "dispute". */
  public String type() {
    return type;
  }

  /** Returns empty if movements in this state are in no sum. */
  public Optional<ReportColumn> reportColumn() {
    return Optional.ofNullable(reportColumn);
  }
}
