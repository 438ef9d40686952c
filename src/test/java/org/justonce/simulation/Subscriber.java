package org.justonce.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;

/**
 * A simulated event consumer, which checks that each fact (such as a refund) has one event id and
 * that no two facts share an id. It remembers events across a database restore. A payment, refund
 * or dispute is a fact of its purchase, whichever order of that purchase has it.
 */
final class Subscriber {
  /**
   * Selects each event's id from the row and from the body, followed by the fields that identify
   * its fact. The provider's references are preferred to Justonce's ids. A share that a correction
   * takes back is another fact than a dispute's real win, although both events have one type. A
   * share that returns after it was taken back is a new fact too, and so is a dispute's state that
   * returns after its funds were reinstated before the verdict.
   */
  private static final String EVENTS_SQL =
      """
      WITH reversal AS (
        SELECT stream, sequence, type, data ->> 'reason' AS reason,
          COALESCE(data ->> 'disputeRef', data ->> 'refundRef') AS ref, data ->> 'amountMinor' AS amount
        FROM outbox, LATERAL (SELECT payload::json -> 'data' AS data) event WHERE type ~ 'refund|dispute')
      SELECT concat_ws(' ', e.id, payload::json ->> 'id',
        CASE WHEN type ~ 'paid|refund|dispute' THEN %s ELSE stream END, type,
        COALESCE(data ->> 'disputeRef', data ->> 'refundRef', data ->> 'refundId'), data ->> 'amountMinor',
        data -> 'authorization' ->> 'providerRef', data ->> 'attempt', data ->> 'dueAt',
        CASE data ->> 'reason' WHEN 'reassigned' THEN 'reassigned' END,
        (SELECT NULLIF(count(DISTINCT retraction.sequence), 0) FROM reversal own
          JOIN reversal earlier USING (stream, type, ref, amount)
          JOIN reversal retraction USING (stream, ref)
          WHERE stream = e.stream AND own.sequence = e.sequence AND retraction.reason = 'reassigned'
            AND earlier.reason IS NOT DISTINCT FROM own.reason
            AND retraction.sequence BETWEEN earlier.sequence AND own.sequence - 1),
        (SELECT 'again-' || NULLIF(count(DISTINCT earlier.sequence), 0) FROM reversal own
          JOIN reversal earlier USING (stream, type, ref, amount)
          JOIN reversal other USING (stream, ref)
          JOIN reversal reinstated USING (stream, ref)
          WHERE stream = e.stream AND own.sequence = e.sequence AND other.type <> own.type
            AND other.sequence BETWEEN earlier.sequence AND own.sequence
            AND reinstated.reason = 'reinstated-before-verdict'
            AND reinstated.sequence BETWEEN earlier.sequence AND own.sequence - 1))
      FROM outbox e JOIN customer_order o ON o.id = stream,
        LATERAL (SELECT payload::json -> 'data' AS data) event"""
          .formatted(Purchases.KEY_SQL);

  /** Selects the facts in the database for which an event must have been published. */
  private static final String FACTS_SQL =
      """
      SELECT CASE status WHEN 'PAID' THEN %1$s ELSE id END || ' order.' || lower(status)
      FROM customer_order o WHERE status <> 'INVENTORY_RESERVED'
      UNION ALL
      SELECT concat_ws(' ', order_id, 'order.authorization-ended', provider_ref) FROM payment_authorization
      WHERE announced = 1 AND status IN ('RELEASED', 'LAPSED')
      UNION ALL
      SELECT concat_ws(' ', %1$s, CASE state WHEN 'DONE' THEN 'order.refunded'
        WHEN 'FAILED' THEN 'order.refund-failed' WHEN 'OPEN' THEN 'order.disputed'
        ELSE 'order.dispute-' || lower(state) END, back_ref, amount_minor)
      FROM money_back b JOIN customer_order o ON o.id = b.order_id
      WHERE NOT EXISTS (SELECT FROM refund r WHERE r.back_ref = b.back_ref AND r.ended_by IS NOT NULL)"""
          .formatted(Purchases.KEY_SQL);

  private final SimulationState state;
  private final Map<String, String> factsById = new HashMap<>();
  private final Map<String, String> idsByFact = new HashMap<>();

  Subscriber(SimulationState state) {
    this.state = state;
  }

  void consumeEvents() {
    for (String row : state.queryStrings(EVENTS_SQL)) {
      String[] cells = row.split(" ", 3);
      String id = cells[0];
      String fact = cells[2];
      assertThat(cells[1]).as("event id: in the body of %s", fact).isEqualTo(id);
      assertThat(factsById.computeIfAbsent(id, any -> fact))
          .as("event id: the fact of %s", id)
          .isEqualTo(fact);
      assertThat(idsByFact.computeIfAbsent(fact, any -> id))
          .as("event id: of %s", fact)
          .isEqualTo(id);
    }
  }

  void checkAtTheEnd() {
    consumeEvents();
    assertThat(state.queryStrings(FACTS_SQL).stream().filter(fact -> !idsByFact.containsKey(fact)))
        .as("event id: facts without a published event")
        .isEmpty();
  }
}
