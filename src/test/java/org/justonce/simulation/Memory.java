package org.justonce.simulation;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The facts that the simulated application must know. A database restore rolls them back. */
final class Memory {

  /** The link to a payment page that a customer was given. */
  record Link(String provider, String page, String order) {}

  /**
   * A decision that one person made without approval.
   *
   * @param bucket names the sum that the threshold applies to, such as the money into one order
   * @param refundId null unless the decision is about a refund
   */
  record SoloDecision(String person, Instant at, String bucket, long amount, String refundId) {}

  final List<Link> links = new ArrayList<>();

  /** The payments whose webhook got status 200. */
  final Set<Ledgers.Paid> acknowledged = new HashSet<>();

  /** The providers' ids of the refunds that they have reported. */
  final Set<String> reportedRefunds = new HashSet<>();

  final List<SoloDecision> soloDecisions = new ArrayList<>();

  /** The refunds that operators decided, by Justonce's id: true for done, false for failed. */
  final Map<String, Boolean> endedByOperators = new HashMap<>();

  Memory copy() {
    Memory copy = new Memory();
    copy.links.addAll(links);
    copy.acknowledged.addAll(acknowledged);
    copy.reportedRefunds.addAll(reportedRefunds);
    copy.soloDecisions.addAll(soloDecisions);
    copy.endedByOperators.putAll(endedByOperators);
    return copy;
  }

  /** The sum of a payment's refunds that the application must know of, except the given refund. */
  long knownRefundedMinor(Ledgers ledgers, String ref, String refundId) {
    return ledgers.refunds().stream()
        .filter(refund -> refund.ref().equals(ref) && reportedRefunds.contains(refund.id()))
        .filter(refund -> !refund.status().equals("failed") && !refundId.equals(refund.refundId()))
        .filter(refund -> endedByOperators.getOrDefault(refund.refundId(), true))
        .mapToLong(refund -> refund.amount())
        .sum();
  }
}
