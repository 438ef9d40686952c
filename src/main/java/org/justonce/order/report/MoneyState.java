package org.justonce.order.report;

import java.util.Optional;

/** What has become of a movement of money, and in which sum it counts. */
public enum MoneyState {
  /** A payment that pays an order. */
  APPLIED("payment", MoneyFigure.APPLIED),
  /** A payment that waits for an operator. */
  UNAPPLIED("payment", MoneyFigure.WAITING),
  /** A payment that paid no order and was sent back. */
  REFUNDED("payment", MoneyFigure.RETURNED),
  /** A refund that its provider has told. */
  DONE("refund", MoneyFigure.GIVEN_BACK),
  /** A refund that an operator has noted and no provider has told. */
  NOTED("refund", MoneyFigure.GIVEN_BACK),
  /** A refund that could not be made, or came back. */
  FAILED("refund", null),
  /** A dispute that is not decided. */
  OPEN("dispute", MoneyFigure.DISPUTED),
  LOST("dispute", MoneyFigure.DISPUTED),
  WON("dispute", null);

  private final String type;
  private final MoneyFigure figure;

  MoneyState(String type, MoneyFigure figure) {
    this.type = type;
    this.figure = figure;
  }

  /** What moved: a payment, a refund or a dispute. */
  public String type() {
    return type;
  }

  /** The sum in which it counts; empty for none. */
  public Optional<MoneyFigure> figure() {
    return Optional.ofNullable(figure);
  }
}
