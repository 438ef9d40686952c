package org.justonce.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.justonce.accounting.journal.Accountant;
import org.justonce.accounting.journal.JournalEntry;
import org.justonce.provider.reconcile.TestedShop;

/**
 * Checks that each change writes its journal entries itself, that a final day never changes, and
 * that the exported days add up to what the providers hold.
 */
final class JournalInvariants {

  /** Selects the orders and the providers whose entries differ from their rows. */
  private static final String MISMATCHES_SQL =
      """
      SELECT 'order ' || o.id FROM customer_order o
      CROSS JOIN LATERAL (SELECT COALESCE(o.paid_minor, CASE o.status WHEN 'PAID' THEN o.total_minor ELSE 0 END) AS paid) b
      WHERE (paid, -o.refunded_minor, -o.disputed_minor,
             COALESCE(o.written_off_minor, CASE o.status WHEN 'PAID' THEN GREATEST(0, o.total_minor - paid) ELSE 0 END)) <> (
        SELECT COALESCE(SUM(amount_minor) FILTER (WHERE subject = 'PAYMENT'), 0),
               COALESCE(SUM(amount_minor) FILTER (WHERE subject = 'REFUND'), 0),
               COALESCE(SUM(amount_minor) FILTER (WHERE subject = 'DISPUTE'), 0),
               COALESCE(SUM(amount_minor) FILTER (WHERE subject = 'WRITE_OFF'), 0)
        FROM journal_entry WHERE order_id = o.id)
      UNION ALL
      SELECT 'row ' || id FROM (
        SELECT source_id AS id, amount_minor FROM journal_entry
        WHERE subject = 'PAYMENT' OR reversal_ref IS NOT NULL
        UNION ALL SELECT id, -amount_minor FROM payment
        WHERE status <> 'DISMISSED' AND (status = 'APPLIED' OR reason <> 'other-application')
        UNION ALL SELECT id, amount_minor FROM money_back b WHERE state NOT IN ('FAILED', 'WON') AND NOT EXISTS (
          SELECT FROM payment p WHERE p.provider = b.provider AND p.provider_ref = b.provider_ref
          AND p.status IN ('UNAPPLIED', 'REFUNDED') AND p.reason = 'other-application')) amounts
      GROUP BY id HAVING SUM(amount_minor) <> 0""";

  /** Selects the references about which an operator has said what the provider may not confirm. */
  private static final String OVERRULED_SQL =
      """
      SELECT COALESCE(m.shared_ref, m.provider_ref) FROM payment p JOIN payment m
      ON COALESCE(m.receipt_id, m.id) = COALESCE(p.receipt_id, p.id)
      WHERE p.resolved_by NOT LIKE 'payment provider %' AND p.status IN ('REFUNDED', 'DISMISSED')
      AND p.split_id IS DISTINCT FROM p.id
      UNION SELECT split_part(provider_ref, '#', 1) FROM refund WHERE ended_by IS NOT NULL""";

  private final SimulationState state;
  private final TestedShop shop;
  private Accountant accountant;

  JournalInvariants(SimulationState state) {
    this.state = state;
    shop = state.shop;
    accountant = new Accountant(shop);
  }

  /** Every few steps, the work is stored as by release 1.1.0, and the journal must catch up. */
  void runOnSomeNode(int step, Runnable work) {
    if (step % 5 == 0) {
      shop.runWithoutJournal(work);
      shop.services.upgradeJobs.completeJournal();
    } else {
      work.run();
    }
    if (step % 4 == 0) {
      accountant.follow();
    }
  }

  /** Treats all money so far as that of release 1.1.0. */
  void upgrade() {
    state.log("the journal begins");
    shop.upgradeFromReleaseWithoutJournal();
    shop.services.upgradeJobs.completeJournal();
    accountant = new Accountant(shop);
  }

  void check() {
    assertThat(state.queryStrings(MISMATCHES_SQL))
        .as("journal: money whose entries differ from its rows")
        .isEmpty();
  }

  void checkAtTheEnd() {
    check();
    Map<String, Long> journaled = new HashMap<>();
    for (JournalEntry entry : accountant.closeBooks()) {
      journaled.merge(entry.position().providerRef(), entry.amountMinor(), Long::sum);
    }
    Set<String> skippedRefs = new HashSet<>(state.queryStrings(OVERRULED_SQL));
    skippedRefs.addAll(
        state.queryStrings(
            "SELECT provider_ref FROM payment WHERE reason = 'other-application' AND status <> 'APPLIED'"));
    List<String> refs =
        state.ledgers.payments().stream().map(ProviderLedgers.ReceivedPayment::ref).toList();
    for (String ref : refs.stream().filter(each -> !skippedRefs.contains(each)).toList()) {
      assertThat(journaled.getOrDefault(ref, 0L))
          .as("journal: the exported days add up to the provider's balance of %s", ref)
          .isEqualTo(state.ledgers.balanceMinor(ref));
    }
  }
}
