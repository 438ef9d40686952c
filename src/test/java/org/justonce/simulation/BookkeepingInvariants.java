package org.justonce.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import org.justonce.provider.generic.GenericAccount.Refund;
import org.justonce.simulation.ProviderLedgers.ReceivedPayment;
import org.justonce.stripe.StripeLedger;

/**
 * Checks that each acknowledged payment is booked once, and that the database agrees with the
 * simulated providers' records. The table {@code money_back} stores refunds and disputes.
 */
record BookkeepingInvariants(SimulationState state) {

  /** Selects the orders whose sums differ from their rows, and the payments from providers. */
  private static final String MISMATCHES_AND_PAYMENTS_SQL =
      """
      SELECT concat_ws(' ', 'order', o.id) FROM customer_order o
      WHERE COALESCE(o.paid_minor, CASE o.status WHEN 'PAID' THEN o.total_minor ELSE 0 END)
          <> (SELECT COALESCE(SUM(amount_minor), 0) FROM payment WHERE order_id = o.id)
        OR (o.refunded_minor, o.disputed_minor) <> (
          SELECT COALESCE(SUM(amount_minor) FILTER (WHERE state = 'DONE'), 0),
            COALESCE(SUM(amount_minor) FILTER (WHERE state IN ('OPEN', 'LOST')), 0)
          FROM (SELECT state, amount_minor FROM money_back WHERE order_id = o.id
            UNION ALL SELECT b.state, s.amount_minor FROM reversal_share s JOIN money_back b ON b.id = s.reversal_id
              JOIN payment p ON p.id = s.payment_id WHERE p.order_id = o.id) reversal)
      UNION ALL
      SELECT concat_ws(' ', split_part(provider_ref, '#', 1), amount_minor,
        CASE WHEN reason IS DISTINCT FROM 'other-application'
          AND COALESCE(named_order_id, claimed_order_id) NOT LIKE 'WEB%'
          THEN NULLIF(COALESCE(named_order_id, claimed_order_id), '') END)
      FROM payment WHERE door IN ('CALLBACK', 'QUEUE') AND provider_ref IS NOT NULL""";

  /** Checks the invariants that hold after each step, and returns the booked payments. */
  List<ReceivedPayment> check() {
    List<ReceivedPayment> booked = new ArrayList<>();
    for (String row : state.queryStrings(MISMATCHES_AND_PAYMENTS_SQL)) {
      String[] cells = row.split(" ", -1);
      assertThat(cells[0]).as("booking: the totals of %s", row).isNotEqualTo("order");
      booked.add(
          new ReceivedPayment(
              cells[0], cells.length > 2 ? cells[2] : null, Long.parseLong(cells[1])));
    }
    List<ReceivedPayment> providerPayments = state.ledgers.payments();
    if (Set.copyOf(booked).size() < booked.size()
        || !providerPayments.containsAll(booked)
        || !booked.containsAll(state.knownFacts.acknowledgedPayments)) {
      assertThat(booked.stream().filter(entry -> !providerPayments.contains(entry)))
          .as("booking: payments that differ from the provider's record")
          .isEmpty();
      assertThat(booked).as("booking: duplicate payments").doesNotHaveDuplicates();
      assertThat(booked)
          .as("booking: payments whose webhook was acknowledged")
          .containsAll(state.knownFacts.acknowledgedPayments);
    }
    assertThat(
            state.ledgers.refunds().stream()
                .filter(entry -> entry.refundId() != null)
                .map(entry -> entry.refundId() + " of " + entry.paymentRef()))
        .as("booking: refunds that providers executed for Justonce")
        .doesNotHaveDuplicates();
    return booked;
  }

  /** Checks the invariants that hold once all lookups and webhooks have been processed. */
  void checkAtTheEnd() {
    assertThat(check())
        .as("final state: payments")
        .containsExactlyInAnyOrderElementsOf(state.ledgers.payments());
    List<Refund> refunds = state.ledgers.refunds();
    assertThat(
            selectRows("back_ref, amount_minor", "money_back WHERE state = 'DONE'").stream()
                .filter(row -> !isConfirmedOnlyByOperator(row.split(" ", -1)[0], refunds)))
        .as("final state: refunds")
        .containsExactlyInAnyOrderElementsOf(
            refunds.stream()
                .filter(entry -> entry.status().equals("done"))
                .map(entry -> entry.id() + " " + entry.amount())
                .toList());
    assertThat(
            selectRows(
                "b.back_ref",
                """
                money_back b JOIN payment p ON p.provider_ref = b.provider_ref LEFT JOIN payment part ON part.id = b.payment_id
                WHERE part.id IS NULL OR b.unassigned_minor IS NULL AND b.order_id IS DISTINCT FROM part.order_id
                  OR b.provider <> p.provider"""))
        .as("final state: refunds and disputes whose order or provider is not their payment's")
        .isEmpty();
    selectRows("id, status, split_part(provider_ref, '#', 1)", "refund")
        .forEach(row -> checkRefund(row.split(" ", -1), refunds));
    checkStripe();
  }

  private boolean isConfirmedOnlyByOperator(String refundRef, List<Refund> refunds) {
    return state.knownFacts.manualRefundOutcomes.containsKey(refundRef)
        || refunds.stream()
            .anyMatch(
                entry ->
                    entry.id().equals(refundRef)
                        && entry.status().equals("pending")
                        && state.knownFacts.manualRefundOutcomes.containsKey(entry.refundId()));
  }

  private void checkRefund(String[] row, List<Refund> refunds) {
    Set<String> providerStatuses =
        refunds.stream()
            .filter(entry -> row[0].equals(entry.refundId()) && row[2].equals(entry.paymentRef()))
            .map(entry -> entry.status().toUpperCase(Locale.ROOT))
            .collect(Collectors.toSet());
    if (!state.knownFacts.manualRefundOutcomes.containsKey(row[0])) {
      assertThat(row[1])
          .as("final state: refund %s, which is %s at its provider", row[0], providerStatuses)
          .isIn(providerStatuses.isEmpty() ? Set.of("PENDING", "FAILED") : providerStatuses);
    }
  }

  private void checkStripe() {
    StripeLedger stripe = state.shop.stripe;
    assertThat(
            selectRows(
                "split_part(provider_ref, '#', 1), SUM(amount_minor)",
                "money_back WHERE state IN ('OPEN', 'LOST') GROUP BY split_part(provider_ref, '#', 1)"))
        .as("final state: disputed money")
        .containsExactlyInAnyOrderElementsOf(
            stripe.all("payment_intent").stream()
                .map(intent -> intent.getString("id"))
                .filter(intent -> stripe.disputedAmount(intent) > 0)
                .map(intent -> intent + " " + stripe.disputedAmount(intent))
                .toList());
    for (KnownFacts.PaymentLink link : state.knownFacts.links) {
      if (link.provider().startsWith("stripe") && stripe.isOpen(link.pageId())) {
        assertThat(state.shop.services.orderJson(link.order()).getInt("dueMinor"))
            .as("final state: amount due of the order whose payment page %s is open", link.pageId())
            .isPositive();
      }
    }
  }

  private List<String> selectRows(String columns, String from) {
    return state.queryStrings("SELECT concat_ws(' ', " + columns + ") FROM " + from);
  }
}
