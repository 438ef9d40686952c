package org.justonce.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.justonce.admin.approval.Approval;
import org.justonce.security.ApiClient;
import org.justonce.simulation.KnownFacts.SoloDecision;
import org.justonce.sql.StoredInstant;

/**
 * Checks the four-eyes rule: above the threshold, no sequence of one person's actions moves money
 * or changes what is owed.
 *
 * @param dailyLimit the most that one person may decide alone in a day, in minor units
 */
record FourEyesInvariant(SimulationState state, long dailyLimit) {

  static final long THRESHOLD = 500;

  /** Records a decision made without approval, and asserts the threshold and the daily limit. */
  void recordSoloDecision(ApiClient operator, String thresholdScope, long amount, String refundId) {
    Instant now = StoredInstant.now();
    state.knownFacts.soloDecisions.add(
        new SoloDecision(operator.person(), now, thresholdScope, amount, refundId));
    if (amount == 0) {
      return;
    }
    assertThat(
            total(
                decision ->
                    decision.thresholdScope().equals(thresholdScope) && !isFailedRefund(decision)))
        .as("four eyes: the amount moved %s without a second person", thresholdScope)
        .isLessThanOrEqualTo(THRESHOLD);
    Instant dayBefore = now.minus(Duration.ofHours(23));
    assertThat(
            total(
                decision ->
                    decision.person().equals(operator.person())
                        && decision.at().isAfter(dayBefore)))
        .as("four eyes: the amount that %s has decided alone in a day", operator.person())
        .isLessThanOrEqualTo(dailyLimit);
  }

  /** Sums the matching decisions. Several decisions about one refund count once. */
  private long total(Predicate<SoloDecision> filter) {
    Set<String> refunds = new HashSet<>();
    long total = 0;
    for (SoloDecision decision : state.knownFacts.soloDecisions) {
      if (filter.test(decision)
          && (decision.refundId() == null || refunds.add(decision.refundId()))) {
        total += decision.amount();
      }
    }
    return total;
  }

  /** Whether the decision is a refund that has failed, and not merely according to an operator. */
  private boolean isFailedRefund(SoloDecision decision) {
    String id = decision.refundId();
    return id != null
        && state
            .queryStrings("SELECT status FROM refund WHERE id = ?", id)
            .equals(List.of("FAILED"))
        && (state.knownFacts.manualRefundOutcomes.getOrDefault(id, true)
            || state.ledgers.refunds().stream()
                .anyMatch(
                    refund -> id.equals(refund.refundId()) && refund.status().equals("failed")));
  }

  void checkApproval(ApiClient operator, Approval request, long amountAtRisk) {
    assertThat(operator.person()).as("four eyes: the approver").isNotEqualTo(request.requesterId());
    assertThat(amountAtRisk)
        .as("four eyes: the amount at risk must not exceed the amount shown to the approver")
        .isLessThanOrEqualTo(request.stake().amountMinor());
  }
}
