package org.justonce.simulation;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The simulation's own record of what the application was told. A restore takes it back. */
final class Memory {

  /** A payment page that a customer has. */
  record Link(String provider, String page, String order) {}

  /**
   * What one person has decided alone.
   *
   * @param sum in which it counts: the money into or out of an order, or of a payment without one
   * @param refundId null unless it is about a refund
   */
  record Deed(String person, Instant at, String sum, long amount, String refundId) {}

  final List<Link> links = new ArrayList<>();

  /** Money whose webhook has got a 200. */
  final Set<Ledgers.Paid> acknowledged = new HashSet<>();

  /** The providers' ids of the refunds that they have told of. */
  final Set<String> toldRefunds = new HashSet<>();

  final List<Deed> deeds = new ArrayList<>();

  /** By our id of a refund, whether an operator has said that it was made. */
  final Map<String, Boolean> endedByOperators = new HashMap<>();

  Memory copy() {
    Memory copy = new Memory();
    copy.links.addAll(links);
    copy.acknowledged.addAll(acknowledged);
    copy.toldRefunds.addAll(toldRefunds);
    copy.deeds.addAll(deeds);
    copy.endedByOperators.putAll(endedByOperators);
    return copy;
  }

  /** What the application must know to be gone of a payment, beside this refund of ours. */
  long knownGone(Ledgers ledgers, String ref, String refundId) {
    return ledgers.refunds().stream()
        .filter(one -> one.ref().equals(ref) && toldRefunds.contains(one.id()))
        .filter(one -> !one.status().equals("failed") && !refundId.equals(one.refundId()))
        .filter(one -> endedByOperators.getOrDefault(one.refundId(), true))
        .mapToLong(Ledgers.Refund::amount)
        .sum();
  }
}
