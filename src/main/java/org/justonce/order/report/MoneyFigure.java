package org.justonce.order.report;

/** The sums that {@link MoneyByDay} makes of the money of a day. */
public enum MoneyFigure {
  /** What came on the day: the next three together. */
  ARRIVED("arrived"),
  /** Of what came on the day: it pays orders. */
  APPLIED("applied"),
  /** Of what came on the day: no order could take it, and an operator decides. */
  WAITING("waiting"),
  /** Of what came on the day: it paid no order, and the customers have it back. */
  RETURNED("returned"),
  /** What customers got back on the day, whenever they had paid it. */
  GIVEN_BACK("givenBack"),
  /** What customers' banks have wanted back since the day, and may get or have got. */
  DISPUTED("disputed");

  private final String wireName;

  MoneyFigure(String wireName) {
    this.wireName = wireName;
  }

  /** As the API calls it. */
  public String wireName() {
    return wireName;
  }
}
