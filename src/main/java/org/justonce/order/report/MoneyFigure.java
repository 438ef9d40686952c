package org.justonce.order.report;

/** The sums that {@link MoneyByDay} makes of the money of a day. */
public enum MoneyFigure {
  /** What came on the day: the next three together. */
  ARRIVED("arrived", "Received"),
  /** Of what came on the day: it pays orders. */
  APPLIED("applied", "Applied"),
  /** Of what came on the day: no order could take it, and an operator decides. */
  WAITING("waiting", "Unapplied"),
  /** Of what came on the day: it paid no order, and the customers have it back. */
  RETURNED("returned", "Not applied, refunded"),
  /** What customers got back on the day, whenever they had paid it. */
  GIVEN_BACK("givenBack", "Refunds"),
  /** What customers' banks have wanted back since the day, and may get or have got. */
  DISPUTED("disputed", "Disputes");

  private final String wireName;
  private final String title;

  MoneyFigure(String wireName, String title) {
    this.title = title;
    this.wireName = wireName;
  }

  /** As people call it. */
  public String title() {
    return title;
  }

  /** As the API calls it. */
  public String wireName() {
    return wireName;
  }
}
