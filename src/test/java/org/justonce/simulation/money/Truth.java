package org.justonce.simulation.money;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * What each customer really paid, got back and owes, in euro cents. This model uses no class of the
 * product, and knows money only by the provider's own references.
 */
final class Truth {
  /** What money is meant for. Order C is another customer's, and gets money only by mistake. */
  enum Purpose {
    ORDER_A(10_000),
    ORDER_B(5000),
    ORDER_C(10_000),
    NO_ORDER(0);

    final long totalMinor;

    Purpose(long totalMinor) {
      this.totalMinor = totalMinor;
    }
  }

  /** The state of a refund or dispute. A failed refund and a won dispute are undone. */
  enum ReversalState {
    REFUNDED,
    DISPUTED,
    CHARGED_BACK,
    UNDONE
  }

  /** A refund or dispute, with the amount that it takes from each share of its payment. */
  static final class TrueReversal {
    final String ref;
    final Map<Purpose, Long> shares;
    ReversalState state;

    /** Whether the house bank has sent the money, so that the provider's balance is unchanged. */
    boolean isByBank;

    /**
     * The orders that were still open after this refund, and to which it is therefore due again.
     */
    final Set<Purpose> dueAgainTo = EnumSet.noneOf(Purpose.class);

    /** The orders to which an operator has applied the payment when this had taken its share. */
    final Set<Purpose> neverReached = EnumSet.noneOf(Purpose.class);

    /** Of those orders' shares, what had been applied before this was reported. */
    final Map<Purpose, Long> appliedBeforeMinor = new EnumMap<>(Purpose.class);

    /** The ids of the parts that an operator has applied when this had taken its share. */
    final Set<String> partsAppliedAfter = new HashSet<>();

    private TrueReversal(String ref, Map<Purpose, Long> shares, ReversalState state) {
      this.ref = ref;
      this.shares = new EnumMap<>(shares);
      this.state = state;
    }
  }

  /** A change of a provider's balance. */
  record Movement(String provider, long amountMinor) {}

  /** Money that has reached the provider. A hold has no shares until it is captured. */
  static final class TruePayment {
    /** The provider's reference, which may change when a hold is captured. */
    String ref;

    final Map<Purpose, Long> shares = new EnumMap<>(Purpose.class);
    final List<TrueReversal> reversals = new ArrayList<>();

    /** The other references under which somebody has claimed this money. */
    final Set<String> aliases = new HashSet<>();

    boolean isReportedByProvider;

    /** Whether the customer has made this payment for a debt that was left in the end. */
    boolean settlesDebt;

    private TruePayment(String ref) {
      this.ref = ref;
    }

    long amountMinor() {
      return sum(shares);
    }

    long shareMinor(Purpose purpose) {
      return shares.getOrDefault(purpose, 0L);
    }

    TrueReversal reverse(String reversalRef, Map<Purpose, Long> amounts, ReversalState state) {
      TrueReversal reversal = new TrueReversal(reversalRef, amounts, state);
      reversals.add(reversal);
      return reversal;
    }

    List<TrueReversal> reversalsInEffect() {
      return reversals.stream().filter(reversal -> reversal.state != ReversalState.UNDONE).toList();
    }

    long reversedMinor(Purpose purpose, ReversalState state) {
      return reversals.stream()
          .filter(reversal -> reversal.state == state)
          .mapToLong(reversal -> reversal.shares.getOrDefault(purpose, 0L))
          .sum();
    }

    /** What is left of a share. A chargeback after a refund takes more than that, and leaves 0. */
    long leftMinor(Purpose purpose) {
      return Math.max(0, shareMinor(purpose) - takenMinor(purpose));
    }

    private long takenMinor(Purpose purpose) {
      return reversalsInEffect().stream()
          .mapToLong(reversal -> reversal.shares.getOrDefault(purpose, 0L))
          .sum();
    }

    boolean has(ReversalState state) {
      return reversals.stream().anyMatch(reversal -> reversal.state == state);
    }

    /** An open dispute holds the whole payment. */
    long refundableMinor(Purpose purpose) {
      return has(ReversalState.DISPUTED) ? 0 : leftMinor(purpose);
    }

    long refundableMinor() {
      return shares.keySet().stream().mapToLong(this::refundableMinor).sum();
    }

    /**
     * Makes an amount of an order's share money that pays no order. Its reversals go along, as far
     * as they exceed the rest of the share.
     */
    void detach(Purpose order, long amountMinor) {
      detach(order, amountMinor, List.of());
    }

    /** If not all reversals go along, those with these references go first. */
    void detach(Purpose order, long amountMinor, List<String> firstRefs) {
      moveToNoOrder(shares, order, amountMinor);
      long excessMinor = takenMinor(order) - shareMinor(order);
      Comparator<TrueReversal> namedFirst =
          Comparator.comparing(each -> !firstRefs.contains(each.ref));
      for (TrueReversal reversal : reversalsInEffect().stream().sorted(namedFirst).toList()) {
        excessMinor -= moveToNoOrder(reversal.shares, order, Math.max(0, excessMinor));
      }
    }

    /** Returns the amount that was moved. */
    private static long moveToNoOrder(Map<Purpose, Long> amounts, Purpose order, long maxMinor) {
      long moved = Math.min(maxMinor, amounts.getOrDefault(order, 0L));
      amounts.merge(order, -moved, Long::sum);
      amounts.merge(Purpose.NO_ORDER, moved, Long::sum);
      amounts.values().removeIf(amount -> amount == 0);
      return moved;
    }
  }

  final List<TruePayment> payments = new ArrayList<>();

  /** The most that anybody has agreed to give up of each order. */
  final Map<Purpose, Long> forgivenMinor = new EnumMap<>(Purpose.class);

  final Set<Purpose> uncollectableOrders = EnumSet.noneOf(Purpose.class);

  /** The money that staff have moved and that no {@link TruePayment} has in its balance. */
  final List<Movement> outsideMovements = new ArrayList<>();

  private final Set<Purpose> cancelledOrders = EnumSet.noneOf(Purpose.class);

  static long sum(Map<?, Long> amounts) {
    return amounts.values().stream().mapToLong(Long::longValue).sum();
  }

  TruePayment receive(String ref, Map<Purpose, Long> shares) {
    TruePayment payment = new TruePayment(ref);
    payment.shares.putAll(shares);
    payments.add(payment);
    return payment;
  }

  List<TrueReversal> reversals() {
    return payments.stream().flatMap(payment -> payment.reversals.stream()).toList();
  }

  Optional<TruePayment> find(String ref) {
    return payments.stream().filter(payment -> payment.ref.equals(ref)).findFirst();
  }

  void cancel(Purpose order) {
    cancelledOrders.add(order);
    payments.forEach(payment -> payment.detach(order, payment.shareMinor(order)));
  }

  /** Notes that the order is not paid yet, so that its refunds so far are due again. */
  void noteOpen(Purpose order) {
    reversals().stream()
        .filter(each -> each.state == ReversalState.REFUNDED && each.shares.containsKey(order))
        .forEach(refund -> refund.dueAgainTo.add(order));
  }

  private long reversedMinor(Purpose order, Predicate<TrueReversal> isCounted) {
    return reversals().stream()
        .filter(each -> each.state != ReversalState.UNDONE && isCounted.test(each))
        .mapToLong(each -> each.shares.getOrDefault(order, 0L))
        .sum();
  }

  boolean isCancelled(Purpose order) {
    return cancelledOrders.contains(order);
  }

  long paidMinor(Purpose order) {
    return total(payment -> payment.shareMinor(order));
  }

  long refundedMinor(Purpose order) {
    return total(payment -> payment.reversedMinor(order, ReversalState.REFUNDED));
  }

  long chargedBackMinor(Purpose order) {
    return total(payment -> payment.reversedMinor(order, ReversalState.CHARGED_BACK));
  }

  /** The amount of the open and the lost disputes. */
  long disputedMinor(Purpose order) {
    return chargedBackMinor(order)
        + total(payment -> payment.reversedMinor(order, ReversalState.DISPUTED));
  }

  /**
   * The debt before any write-off. A chargeback is owed again, and a refund only if the order was
   * open. But a refund of what the customer had overpaid cannot make up for a chargeback. What had
   * gone back before an operator applied its payment was never paid.
   */
  long debtMinor(Purpose order) {
    Predicate<TrueReversal> isLater = each -> !each.neverReached.contains(order);
    Predicate<TrueReversal> isRefund = isLater.and(each -> each.state == ReversalState.REFUNDED);
    long received =
        total(payment -> payment.settlesDebt ? 0 : payment.shareMinor(order))
            - reversedMinor(order, isLater.negate())
            + reversals().stream()
                .filter(each -> each.state == ReversalState.DISPUTED)
                .mapToLong(each -> each.appliedBeforeMinor.getOrDefault(order, 0L))
                .sum();
    long dueAgain = reversedMinor(order, isRefund.and(each -> each.dueAgainTo.contains(order)));
    long refunded =
        reversedMinor(order, isRefund)
            - total(
                payment ->
                    payment.settlesDebt ? payment.reversedMinor(order, ReversalState.REFUNDED) : 0);
    long firstKept =
        received
            - dueAgain
            - Math.min(Math.max(0, received - order.totalMinor), refunded - dueAgain)
            - reversedMinor(order, isLater.and(each -> each.state == ReversalState.CHARGED_BACK));
    long kept =
        Math.max(0, firstKept)
            + total(payment -> payment.settlesDebt ? payment.shareMinor(order) : 0);
    return isCancelled(order) ? 0 : Math.max(0, order.totalMinor - kept);
  }

  long refundableMinor(Purpose purpose) {
    return total(payment -> payment.refundableMinor(purpose));
  }

  private long total(ToLongFunction<TruePayment> amount) {
    return payments.stream().mapToLong(amount).sum();
  }
}
