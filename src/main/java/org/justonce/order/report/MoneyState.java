package org.justonce.order.report;

import java.util.Optional;

/** The state of a payment, refund or dispute, and the report column that includes it. */
public enum MoneyState {
  /** A payment that pays an order. */
  APPLIED("payment", MoneyFigure.APPLIED),
  /** A payment that no order accepted, and that waits for an operator. */
  UNAPPLIED("payment", MoneyFigure.WAITING),
  /** A payment that paid no order and was sent back. */
  REFUNDED("payment", MoneyFigure.RETURNED),
  /** A refund that its provider has reported. */
  DONE("refund", MoneyFigure.GIVEN_BACK),
  /** A refund that an operator has recorded and no provider has reported. */
  NOTED("refund", MoneyFigure.GIVEN_BACK),
  /** A refund that could not be made, or that the bank returned. */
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

  /** Returns "payment", "refund" or "dispute". */
  public String type() {
    return type;
  }

  /** Returns empty if movements in this state are in no sum. */
  public Optional<MoneyFigure> figure() {
    return Optional.ofNullable(figure);
  }
}
