package org.justonce.simulation.money;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.justonce.order.ChangeResult;
import org.justonce.order.OrderView;
import org.justonce.payment.receipt.Payment;
import org.justonce.payment.receipt.PaymentView;
import org.justonce.simulation.money.Dimensions.Extent;
import org.justonce.simulation.money.Dimensions.Funds;
import org.justonce.simulation.money.Dimensions.Incident;
import org.justonce.simulation.money.Dimensions.Protocol;
import org.justonce.simulation.money.Dimensions.ReversalFields;
import org.justonce.simulation.money.Dimensions.SecondIncident;
import org.justonce.simulation.money.Truth.Purpose;
import org.justonce.simulation.money.Truth.ReversalState;
import org.justonce.simulation.money.Truth.TruePayment;
import org.justonce.simulation.money.Truth.TrueReversal;

/** Makes refunds, disputes and cancellations happen to a payment, and adds them to the truth. */
final class Incidents {
  /** As large as a remainder, so that a refund's amount does not tell from which share it comes. */
  private static final long PART_MINOR = 2000;

  /**
   * What the provider's report of an incident lets Justonce know.
   *
   * @param isClear whether the documented rules put it on the shares from which it really comes
   * @param unassignedMinor the amount that could come from several orders, and so must wait
   */
  record Evidence(boolean isClear, long unassignedMinor) {
    static final Evidence CLEAR = new Evidence(true, 0);
    static final Evidence UNCLEAR = new Evidence(false, 0);
  }

  private final HistoryState state;
  private final Books books;
  private final OperatorCommands commands;
  private final FakeProvider provider;
  private final ProviderNetwork network;
  private final RefundRequests refunds;

  Incidents(
      HistoryState state,
      Books books,
      OperatorCommands commands,
      FakeProvider provider,
      ProviderNetwork network,
      RefundRequests refunds) {
    this.state = state;
    this.books = books;
    this.commands = commands;
    this.provider = provider;
    this.network = network;
    this.refunds = refunds;
  }

  /**
   * Returns empty if the incident cannot happen now, such as a refund of an order that is unpaid.
   */
  Optional<Evidence> attempt(
      Incident incident, Extent extent, TruePayment payment, boolean areBooksRight) {
    if (!incident.isReversal()) {
      return incident == Incident.NO_INCIDENT || cancel()
          ? Optional.of(Evidence.CLEAR)
          : Optional.empty();
    }
    if (incident == Incident.REFUND_THERE_MARKED) {
      return areBooksRight ? refundAndMark(payment) : Optional.empty();
    }
    Map<Purpose, Long> shares = sharesToReverse(incident, extent, payment);
    if (shares.isEmpty()) {
      return Optional.empty();
    }
    Evidence evidence = incident.isRefundHere() ? Evidence.CLEAR : evidenceOf(shares, payment);
    // A refund of the order may come from another of its payments.
    List<TrueReversal> earlier = state.truth.reversals();
    if (incident.isRefundHere()) {
      refundHere(shares, payment, areBooksRight);
    } else {
      reverseAtProvider(incident, shares, payment);
    }
    List<TrueReversal> made =
        state.truth.reversals().stream().filter(each -> !earlier.contains(each)).toList();
    if (made.isEmpty()) {
      return Optional.empty();
    }
    if (incident == Incident.REFUND_THERE_REPEATED) {
      reverseAtProvider(incident, shares, payment);
    }
    made.forEach(reversal -> conclude(incident, reversal));
    network.deliverWebhooks();
    if (state.scenario.has(Funds.HOLD_PARTLY_CAPTURED) && state.scenario.has(Protocol.STRIPE)) {
      // Stripe's webhook does not tell a refund from the release of the rest, so a job asks.
      network.runJobs();
    }
    state.occurred.add(extent);
    state.noteEffectOf(ReversalFields.class);
    if (incident == Incident.REFUND_THERE_REPEATED || incident == Incident.DISPUTE_PARTLY_LOST) {
      // The later reports do not say which of several shares gets its money back.
      return Optional.of(payment.shares.size() == 1 ? Evidence.CLEAR : Evidence.UNCLEAR);
    }
    return Optional.of(made.get(0).state == ReversalState.UNDONE ? Evidence.CLEAR : evidence);
  }

  Optional<Evidence> attemptSecond(SecondIncident second, TruePayment payment) {
    if (second != SecondIncident.THEN_UNDONE) {
      return attempt(second.incident, second.extent, payment, true);
    }
    int earlierEventCount = books.providerEventCount();
    List<TrueReversal> reversals = payment.reversalsInEffect();
    reversals.forEach(
        reversal ->
            conclude(
                reversal.state == ReversalState.REFUNDED
                    ? Incident.REFUND_THERE_FAILS_LATE
                    : Incident.DISPUTE_WON,
                reversal));
    network.deliverWebhooks();
    if (state.scenario.has(Incident.REFUND_THERE_MARKED)) {
      reopenMarkedParts(payment, earlierEventCount);
    }
    return reversals.isEmpty() ? Optional.empty() : Optional.of(Evidence.CLEAR);
  }

  /**
   * An operator's mark outlasts a failed refund, since the money may have gone back another way.
   */
  private void reopenMarkedParts(TruePayment payment, int earlierEventCount) {
    for (PaymentView part : books.partsOf(payment)) {
      if (part.status() == Payment.Status.REFUNDED) {
        assertThat(books.providerEventCount())
            .as("an operator hears that a marked refund has failed")
            .isGreaterThan(earlierEventCount);
        commands.unapply(part);
      }
    }
  }

  /** Cancels order A as its shop, and returns whether that is accepted. */
  boolean cancel() {
    List<String> paymentIds =
        books.order(Purpose.ORDER_A).payments().stream().map(OrderView.AppliedPayment::id).toList();
    if (!(state.shop.cancel(state.orderIds.get(Purpose.ORDER_A)) instanceof ChangeResult.Changed)) {
      return false;
    }
    state.log("the shop cancels ORDER_A");
    state.truth.cancel(Purpose.ORDER_A);
    List<String> visibleIds =
        books.payments(state.tenantOf(Purpose.ORDER_A)).stream().map(PaymentView::id).toList();
    assertThat(paymentIds)
        .as("a cancelled order's money stays with its tenant")
        .isSubsetOf(visibleIds);
    return true;
  }

  private Optional<Evidence> refundAndMark(TruePayment payment) {
    List<PaymentView> parts = Books.unapplied(books.partsOf(payment));
    for (PaymentView part : parts) {
      reverseAtProvider(
          Incident.REFUND_THERE, Map.of(Purpose.NO_ORDER, part.amountMinor()), payment);
      commands.markRefunded(part);
    }
    network.deliverWebhooks();
    return parts.isEmpty() ? Optional.empty() : Optional.of(Evidence.CLEAR);
  }

  private Map<Purpose, Long> sharesToReverse(
      Incident incident, Extent extent, TruePayment payment) {
    if (incident.isDispute()
        && (extent == Extent.ALL_SHARES || state.scenario.has(Protocol.STRIPE))) {
      // A bank takes the whole payment back although some of it was refunded, but only once.
      return payment.has(ReversalState.DISPUTED) || payment.has(ReversalState.CHARGED_BACK)
          ? Map.of()
          : payment.shares;
    }
    TreeMap<Purpose, Long> left = new TreeMap<>();
    payment.shares.keySet().forEach(purpose -> left.put(purpose, payment.refundableMinor(purpose)));
    left.values().removeIf(amount -> amount == 0);
    if (left.isEmpty()) {
      return left;
    }
    return switch (extent) {
      case PART_OF_FIRST_SHARE ->
          Map.of(left.firstKey(), Math.min(PART_MINOR, left.firstEntry().getValue()));
      case FIRST_SHARE -> Map.ofEntries(left.firstEntry());
      case LAST_SHARE -> Map.ofEntries(left.lastEntry());
      case ALL_SHARES -> left;
    };
  }

  /**
   * A reversal takes all if it covers all; else unallocated money, then the only or named order.
   */
  private Evidence evidenceOf(Map<Purpose, Long> shares, TruePayment payment) {
    long amount = Truth.sum(shares);
    if (amount >= payment.refundableMinor() || shares.containsKey(Purpose.NO_ORDER)) {
      return Evidence.CLEAR;
    }
    long unallocated = payment.leftMinor(Purpose.NO_ORDER);
    if (state.scenario.get(ReversalFields.class).hasOrderId()
        || state.orderIds.keySet().stream().filter(payment.shares::containsKey).count() == 1) {
      return new Evidence(unallocated == 0, 0);
    }
    long candidates =
        state.orderIds.keySet().stream().filter(order -> payment.leftMinor(order) > 0).count();
    return new Evidence(false, candidates > 1 ? Math.max(0, amount - unallocated) : 0);
  }

  private void refundHere(Map<Purpose, Long> shares, TruePayment payment, boolean areBooksRight) {
    shares.forEach(
        (purpose, amount) -> {
          if (purpose == Purpose.NO_ORDER) {
            if (areBooksRight) {
              refunds.requestForUnapplied(payment);
            }
          } else if (books.isPaid(purpose)) {
            boolean isAccepted = refunds.request(purpose, amount);
            assertThat(isAccepted || !areBooksRight).as("a due refund is accepted").isTrue();
          } else if (purpose == Purpose.ORDER_A
              && books.bookedMinor(books.partsOf(payment), Purpose.ORDER_C) > 0) {
            refunds.request(Purpose.ORDER_C, amount, purpose);
          }
        });
    refunds.send();
    refunds.endPendingRefunds();
  }

  /** A report can name only one order. Unless it is about order B alone, it names order A. */
  private void reverseAtProvider(
      Incident incident, Map<Purpose, Long> shares, TruePayment payment) {
    String orderId =
        state.orderIds.get(
            shares.keySet().equals(Set.of(Purpose.ORDER_B)) ? Purpose.ORDER_B : Purpose.ORDER_A);
    if (incident.isDispute()) {
      state.log("the customer disputes " + shares);
      payment.reverse(
          provider.openDispute(payment.ref, Truth.sum(shares), orderId),
          shares,
          ReversalState.DISPUTED);
    } else {
      state.log("staff refund " + shares + " at the provider");
      payment.reverse(
          provider.refund(payment.ref, Truth.sum(shares), orderId), shares, ReversalState.REFUNDED);
    }
  }

  private void conclude(Incident incident, TrueReversal reversal) {
    switch (incident) {
      case REFUND_HERE_FAILS_LATE, REFUND_THERE_FAILS_LATE, REFUND_THERE_REPEATED -> {
        provider.endRefund(reversal.ref, false);
        reversal.state = ReversalState.UNDONE;
      }
      case DISPUTE_WON -> {
        provider.closeDispute(reversal.ref, 0);
        reversal.state = ReversalState.UNDONE;
      }
      case DISPUTE_LOST -> lose(reversal);
      case DISPUTE_PARTLY_LOST -> {
        reversal.shares.keySet().retainAll(Set.of(Collections.min(reversal.shares.keySet())));
        reversal.shares.replaceAll((purpose, amount) -> amount / 2);
        lose(reversal);
      }
      default -> {}
    }
  }

  private void lose(TrueReversal dispute) {
    state.log("the bank gives the customer " + dispute.shares);
    provider.closeDispute(dispute.ref, Truth.sum(dispute.shares));
    dispute.state = ReversalState.CHARGED_BACK;
  }

  /** Lets the shop win the payment's disputes that are open, or those that it has lost. */
  void winDisputes(TruePayment payment, ReversalState presentState) {
    payment.reversals.stream()
        .filter(reversal -> reversal.state == presentState)
        .forEach(dispute -> conclude(Incident.DISPUTE_WON, dispute));
    network.deliverWebhooks();
  }
}
