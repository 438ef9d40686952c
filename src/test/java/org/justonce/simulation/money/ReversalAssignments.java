package org.justonce.simulation.money;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.justonce.payment.receipt.PaymentView;
import org.justonce.payment.receipt.Reversal;
import org.justonce.simulation.money.Truth.Purpose;
import org.justonce.simulation.money.Truth.TruePayment;
import org.justonce.simulation.money.Truth.TrueReversal;

/** The part of the {@link Bookkeeper}'s work that puts refunds and disputes on the right orders. */
final class ReversalAssignments {
  private final Books books;
  private final OperatorCommands commands;

  ReversalAssignments(Books books, OperatorCommands commands) {
    this.books = books;
    this.commands = commands;
  }

  /** Assigns the reversals that wait for an operator, and so keep payments from being merged. */
  void assignWaiting(TruePayment payment) {
    List<PaymentView> parts = payment.reversals.isEmpty() ? List.of() : books.partsOf(payment);
    for (int i = 0; i < payment.reversals.size() && !parts.isEmpty(); i++) {
      if (books.receiptOf(parts.get(0)).unassignedMinor() > 0) {
        correctOne(payment, parts);
      }
    }
  }

  /** Assigns one reversal that is unassigned or misplaced. Returns false if there is none. */
  boolean correctOne(TruePayment payment, List<PaymentView> parts) {
    if (parts.isEmpty() || payment.reversalsInEffect().isEmpty()) {
      return false;
    }
    Map<String, TrueReversal> truthByRef =
        payment.reversalsInEffect().stream()
            .collect(Collectors.toMap(reversal -> reversal.ref, reversal -> reversal));
    List<Reversal> booked =
        books.receiptOf(parts.get(0)).reversals().stream()
            .filter(reversal -> truthByRef.containsKey(reversal.reference()))
            .toList();
    for (Reversal reversal : booked) {
      Map<Purpose, Long> trueShares = truthByRef.get(reversal.reference()).shares;
      Map<String, Long> wanted =
          distribute(payment, trueShares, parts, roomFor(reversal, booked, parts));
      if (Truth.sum(wanted) == reversal.amountMinor()
          && !byPurpose(wanted, parts).equals(byPurpose(reversal.shares(), parts))) {
        commands.assign(reversal, wanted);
        return true;
      }
    }
    return false;
  }

  /** What the other reversals leave of each part, by its id. */
  private static Map<String, Long> roomFor(
      Reversal reversal, List<Reversal> all, List<PaymentView> parts) {
    Map<String, Long> room = new HashMap<>();
    parts.forEach(part -> room.put(part.id(), part.amountMinor()));
    all.stream()
        .filter(other -> !other.id().equals(reversal.id()))
        .forEach(
            other -> other.shares().forEach((id, amount) -> room.merge(id, -amount, Long::sum)));
    return room;
  }

  /** Puts each share on its order's parts, and the rest on money that has yet to get there. */
  private Map<String, Long> distribute(
      TruePayment payment,
      Map<Purpose, Long> shares,
      List<PaymentView> parts,
      Map<String, Long> room) {
    Map<String, Long> amounts = new TreeMap<>();
    List<PaymentView> allocatedFirst =
        parts.stream().sorted(Comparator.comparing(books::purposeOf)).toList();
    for (Map.Entry<Purpose, Long> share : shares.entrySet()) {
      long rest = share.getValue();
      for (PaymentView part : allocatedFirst) {
        Purpose purpose = books.purposeOf(part);
        long amount = Math.min(rest, room.get(part.id()) - amounts.getOrDefault(part.id(), 0L));
        if (amount > 0
            && (purpose == share.getKey()
                || purpose == Purpose.NO_ORDER
                || payment.shareMinor(purpose) == 0)) {
          amounts.merge(part.id(), amount, Long::sum);
          rest -= amount;
        }
      }
    }
    return amounts;
  }

  private Map<Purpose, Long> byPurpose(Map<String, Long> amountsById, List<PaymentView> parts) {
    return parts.stream()
        .collect(
            Collectors.groupingBy(
                books::purposeOf,
                Collectors.summingLong(part -> amountsById.getOrDefault(part.id(), 0L))));
  }
}
