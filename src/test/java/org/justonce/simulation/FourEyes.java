package org.justonce.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.justonce.admin.approval.Approval;
import org.justonce.platform.StoredInstant;
import org.justonce.security.ApiClient;
import org.justonce.simulation.Memory.Deed;

/**
 * Above the threshold, no sequence of one person's actions moves money or changes what is owed.
 *
 * @param dailyLimit in minor units
 */
record FourEyes(World world, long dailyLimit) {

  static final long THRESHOLD = 500;

  void decidedAlone(ApiClient who, String sum, long amount, String refundId) {
    Instant now = StoredInstant.now();
    world.memory.deeds.add(new Deed(who.person(), now, sum, amount, refundId));
    if (amount == 0) {
      return;
    }
    assertThat(total(deed -> deed.sum().equals(sum) && !isTakenBack(deed)))
        .as("four eyes: what went %s without a second person", sum)
        .isLessThanOrEqualTo(THRESHOLD);
    Instant dayBefore = now.minus(Duration.ofHours(23));
    assertThat(total(deed -> deed.person().equals(who.person()) && deed.at().isAfter(dayBefore)))
        .as("four eyes: what %s has decided alone in a day", who.person())
        .isLessThanOrEqualTo(dailyLimit);
  }

  /** A refund that was requested and ended counts once. */
  private long total(Predicate<Deed> counts) {
    Set<String> refunds = new HashSet<>();
    long total = 0;
    for (Deed deed : world.memory.deeds) {
      if (counts.test(deed) && (deed.refundId() == null || refunds.add(deed.refundId()))) {
        total += deed.amount();
      }
    }
    return total;
  }

  /** Whether it is a refund that has failed, by more than an operator's word. */
  private boolean isTakenBack(Deed deed) {
    String id = deed.refundId();
    return id != null
        && world.rows("SELECT status FROM refund WHERE id = ?", id).equals(List.of("FAILED"))
        && (world.memory.endedByOperators.getOrDefault(id, true)
            || world.ledgers.refunds().stream()
                .anyMatch(one -> id.equals(one.refundId()) && one.status().equals("failed")));
  }

  void approved(ApiClient who, Approval request, long stake) {
    assertThat(who.person()).as("four eyes: the approver").isNotEqualTo(request.requester());
    assertThat(stake)
        .as("four eyes: the stake beside what the approver was shown")
        .isLessThanOrEqualTo(request.stake().amountMinor());
  }
}
