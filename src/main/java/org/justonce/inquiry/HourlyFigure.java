package org.justonce.inquiry;

import java.util.Optional;
import java.util.stream.Stream;
import org.justonce.platform.Outcomes;

/** What is counted by hour: rows of a table that keeps them all, or outcomes on the nodes. */
public enum HourlyFigure {
  ORDERS_PLACED("customer_order WHERE created_at >= ? AND created_at < ?"),
  PAYMENTS_RECEIVED("payment WHERE recorded_at >= ? AND recorded_at < ?"),
  PAYMENTS_NOT_APPLIED(null),
  DUPLICATES_CAUGHT(null),
  API_DUPLICATES(null),
  DOMAIN_DUPLICATES(null),
  MESSAGE_DUPLICATES(null),
  KEYS_REUSED(null),
  REQUESTS_FAILED(null),
  DELIVERIES_FAILED(null);

  private final String rows;

  HourlyFigure(String rows) {
    this.rows = rows;
  }

  /** SQL for its rows from one instant until before another; empty for a figure of outcomes. */
  Optional<String> rows() {
    return Optional.ofNullable(rows);
  }

  /** In which figures an outcome counts. */
  static Stream<HourlyFigure> of(Outcomes.Count outcome) {
    return Stream.concat(
        Stream.of(DUPLICATES_CAUGHT).filter(any -> outcome.repeat()), own(outcome).stream());
  }

  private static Optional<HourlyFigure> own(Outcomes.Count outcome) {
    if (outcome.repeat()) {
      return Optional.of(
          switch (outcome.layer()) {
            case "api" -> API_DUPLICATES;
            case "message" -> MESSAGE_DUPLICATES;
            default -> DOMAIN_DUPLICATES;
          });
    }
    return Optional.ofNullable(
        switch (outcome.layer() + " " + outcome.name()) {
          case "domain unapplied" -> PAYMENTS_NOT_APPLIED;
          case "api reused" -> KEYS_REUSED;
          case "api not_stored",
              "api unavailable",
              "api outcome_unknown",
              "api busy",
              "api overloaded" ->
              REQUESTS_FAILED;
          case "message failed" -> DELIVERIES_FAILED;
          default -> null;
        });
  }
}
