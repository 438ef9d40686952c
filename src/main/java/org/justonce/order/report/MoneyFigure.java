package org.justonce.order.report;

/** The columns of the daily reconciliation report. */
public enum MoneyFigure {
  /** All payments received on the day: the sum of the next three columns. */
  ARRIVED("arrived", "Received"),
  /** The day's payments that are applied to orders. */
  APPLIED("applied", "Applied"),
  /** The day's payments that no order accepted, and that wait for an operator. */
  WAITING("waiting", "Unapplied"),
  /** The day's payments that were refunded without paying an order. */
  RETURNED("returned", "Not applied, refunded"),
  /** The refunds reported on the day, whenever their payments arrived. */
  GIVEN_BACK("givenBack", "Refunds"),
  /** The disputes reported on the day that are open or lost. */
  DISPUTED("disputed", "Disputes");

  private final String wireName;
  private final String title;

  MoneyFigure(String wireName, String title) {
    this.title = title;
    this.wireName = wireName;
  }

  public String title() {
    return title;
  }

  public String wireName() {
    return wireName;
  }
}
