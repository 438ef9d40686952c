package org.justonce.simulation;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What the application has been told or has done in a simulation. A restore rolls this back. */
final class KnownFacts {

  /** The link to a payment page that a customer was given. */
  record PaymentLink(String provider, String pageId, String order) {}

  /**
   * A decision that one person made without approval.
   *
   * @param thresholdScope names the sum that the threshold applies to, such as the money into one
   *     order
   * @param refundId null unless the decision is about a refund
   */
  record SoloDecision(
      String person, Instant at, String thresholdScope, long amount, String refundId) {}

  final List<PaymentLink> links = new ArrayList<>();

  /** The payments whose webhook got status 200. */
  final Set<ProviderLedgers.ReceivedPayment> acknowledgedPayments = new HashSet<>();

  /** The providers' ids of the refunds that they have reported. */
  final Set<String> reportedRefunds = new HashSet<>();

  final List<SoloDecision> soloDecisions = new ArrayList<>();

  /** The refunds that operators decided, by Justonce's id: true for done, false for failed. */
  final Map<String, Boolean> manualRefundOutcomes = new HashMap<>();

  KnownFacts copy() {
    KnownFacts copy = new KnownFacts();
    copy.links.addAll(links);
    copy.acknowledgedPayments.addAll(acknowledgedPayments);
    copy.reportedRefunds.addAll(reportedRefunds);
    copy.soloDecisions.addAll(soloDecisions);
    copy.manualRefundOutcomes.putAll(manualRefundOutcomes);
    return copy;
  }

  /** The sum of a payment's refunds that the application must know of, except the given refund. */
  long knownRefundedMinor(ProviderLedgers ledgers, String ref, String refundId) {
    return ledgers.refunds().stream()
        .filter(refund -> refund.paymentRef().equals(ref) && reportedRefunds.contains(refund.id()))
        .filter(refund -> !refund.status().equals("failed") && !refundId.equals(refund.refundId()))
        .filter(refund -> manualRefundOutcomes.getOrDefault(refund.refundId(), true))
        .mapToLong(refund -> refund.amount())
        .sum();
  }
}
