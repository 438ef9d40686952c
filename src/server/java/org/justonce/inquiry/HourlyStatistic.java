package org.justonce.inquiry;

import java.util.Optional;
import java.util.stream.Stream;
import org.justonce.metrics.Outcomes;

/**
 * An hourly count of a table's rows, or of request and message outcomes. Duplicates are counted in
 * total and by what caught them: an idempotency key (API), a business rule or a message id.
 */
public enum HourlyStatistic {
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

  private final String fromClause;

  HourlyStatistic(String fromClause) {
    this.fromClause = fromClause;
  }

  /** Returns the SQL after FROM, with start and end parameters; empty for an outcome counter. */
  Optional<String> fromClause() {
    return Optional.ofNullable(fromClause);
  }

  static Stream<HourlyStatistic> incrementedBy(Outcomes.Count outcome) {
    return Stream.concat(
        Stream.of(DUPLICATES_CAUGHT).filter(any -> outcome.repeat()),
        specificStatistic(outcome).stream());
  }

  private static Optional<HourlyStatistic> specificStatistic(Outcomes.Count outcome) {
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
