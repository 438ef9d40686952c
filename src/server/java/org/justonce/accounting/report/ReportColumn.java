package org.justonce.accounting.report;

/** The columns of the daily reconciliation report. */
public enum ReportColumn {
  /** All payments received on the day: the sum of the next three columns. */
  RECEIVED("arrived", "Received"),
  /** The day's payments that are applied to orders. */
  APPLIED("applied", "Applied"),
  /** The day's payments that no order accepted, and that wait for an operator. */
  UNAPPLIED("waiting", "Unapplied"),
  /** The day's payments that were refunded without paying an order. */
  UNAPPLIED_REFUNDED("returned", "Not applied, refunded"),
  /** The refunds reported on the day, whenever their payments arrived. */
  REFUNDS("givenBack", "Refunds"),
  /** The disputes reported on the day that are open or lost. */
  DISPUTED("disputed", "Disputes");

  private final String jsonName;
  private final String title;

  ReportColumn(String jsonName, String title) {
    this.title = title;
    this.jsonName = jsonName;
  }

  public String title() {
    return title;
  }

  public String jsonName() {
    return jsonName;
  }
}
