package org.justonce.simulation.money;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.justonce.accounting.journal.JournalEntry;
import org.justonce.admin.approval.TestedApprovalServices;
import org.justonce.business.TenantScope;
import org.justonce.order.OrderStatus;
import org.justonce.order.OrderView;
import org.justonce.payment.receipt.PaymentView;
import org.justonce.payment.reversal.RefundStatus;
import org.justonce.refund.RefundView;
import org.justonce.simulation.money.Dimensions.Mistake;
import org.justonce.simulation.money.Dimensions.Tenants;
import org.justonce.simulation.money.Truth.Purpose;
import org.justonce.simulation.money.Truth.ReversalState;
import org.justonce.simulation.money.Truth.TruePayment;
import org.justonce.simulation.money.Truth.TrueReversal;

/**
 * Compares the books with the truth. The description of each assertion is the rule that it checks.
 */
final class Oracle {
  private final HistoryState state;
  private final Truth truth;
  private final Books books;

  Oracle(HistoryState state, Books books) {
    this.state = state;
    this.books = books;
    truth = state.truth;
  }

  /** Checks what holds once the provider has reported a payment, whatever others have claimed. */
  void checkNothingIsDoubled(TruePayment payment) {
    if (!payment.isReportedByProvider) {
      return;
    }
    // Reports that name different orders may be two payments, which only an operator can tell.
    boolean mayShowDuplicate =
        state.scenario.has(Mistake.CLAIM_FOR_WRONG_ORDER)
            || state.scenario.has(Mistake.CUSTOMER_NAMES_WRONG_ORDER);
    long bookedMinor = Books.amountMinor(books.partsOf(payment));
    assertThat(bookedMinor)
        .as("reported money is in the books")
        .isGreaterThanOrEqualTo(payment.amountMinor());
    if (!mayShowDuplicate) {
      assertThat(bookedMinor)
          .as("the provider's amount counts, and only once")
          .isEqualTo(payment.amountMinor());
    }
  }

  /**
   * Checks uncorrected books in which order A has its share: no more waits than is left of the
   * rest.
   */
  void checkWaitingMoneyExists(TruePayment payment) {
    List<PaymentView> parts = books.partsOf(payment);
    if (parts.isEmpty()
        || books.bookedMinor(parts, Purpose.ORDER_A) != payment.shareMinor(Purpose.ORDER_A)
        || books.receiptOf(parts.get(0)).unassignedMinor() > 0) {
      return;
    }
    assertThat(Books.unapplied(parts).stream().mapToLong(books::leftMinor).sum())
        .as("money that waits still exists")
        .isLessThanOrEqualTo(
            payment.leftMinor(Purpose.ORDER_B) + payment.leftMinor(Purpose.NO_ORDER));
  }

  /** Checks books that were right before a refund or dispute whose report is unclear. */
  void checkNothingIsGuessed(TruePayment payment, long unassignedMinor) {
    for (Purpose purpose : state.orderIds.keySet()) {
      OrderView order = books.order(purpose);
      assertThat(order.refundedMinor())
          .as("no order bears another's refund")
          .isLessThanOrEqualTo(truth.refundedMinor(purpose));
      assertThat(order.disputedMinor())
          .as("no order bears another's dispute")
          .isLessThanOrEqualTo(truth.disputedMinor(purpose));
    }
    if (unassignedMinor > 0) {
      assertThat(books.receiptOf(books.partsOf(payment).get(0)).unassignedMinor())
          .as("an unclear reversal waits for an operator")
          .isEqualTo(unassignedMinor);
    }
  }

  /** Checks that the books equal the truth. The stage says when, such as "after corrections". */
  void checkBooks(String stage) {
    state.orderIds.keySet().forEach(order -> checkOrder(stage, order));
    Map<String, List<PaymentView>> partsByRef =
        books.payments(TenantScope.ALL).stream().collect(Collectors.groupingBy(books::referenceOf));
    assertThat(partsByRef.keySet())
        .as("%s, all booked money exists", stage)
        .allMatch(ref -> truth.find(ref).isPresent());
    truth.payments.forEach(
        payment -> checkPayment(stage, payment, partsByRef.getOrDefault(payment.ref, List.of())));
    new JournalOracle(state, books).check(stage, state.accountant.follow(), partsByRef.keySet());
  }

  /** Lets the day end, and checks the days as they were exported. */
  void checkClosedJournal() {
    Set<String> bookedRefs =
        books.payments(TenantScope.ALL).stream()
            .map(books::referenceOf)
            .collect(Collectors.toSet());
    JournalOracle journal = new JournalOracle(state, books);
    List<JournalEntry> entries = state.accountant.closeBooks();
    journal.check("in the exported days", entries, bookedRefs);
    journal.checkLastMonth(entries, bookedRefs);
  }

  private void checkOrder(String stage, Purpose purpose) {
    OrderView order = books.order(purpose);
    if (order.status() == OrderStatus.INVENTORY_RESERVED) {
      truth.noteOpen(purpose);
    }
    assertThat(order.paidMinor())
        .as("%s, an order shows what was paid", stage)
        .isEqualTo(truth.paidMinor(purpose));
    assertThat(order.payments().stream().mapToLong(OrderView.AppliedPayment::amountMinor).sum())
        .as("%s, an order lists its payments", stage)
        .isEqualTo(truth.paidMinor(purpose));
    assertThat(order.refundedMinor())
        .as("%s, an order shows what was refunded", stage)
        .isEqualTo(truth.refundedMinor(purpose));
    assertThat(order.disputedMinor())
        .as("%s, an order shows what is disputed", stage)
        .isEqualTo(truth.disputedMinor(purpose));
    assertThat(Books.outstandingMinor(order) + order.writtenOffMinor())
        .as("%s, a debt is outstanding or written off", stage)
        .isEqualTo(truth.debtMinor(purpose));
    assertThat(order.writtenOffMinor())
        .as("%s, only what somebody gave up is written off", stage)
        .isBetween(0L, truth.forgivenMinor.getOrDefault(purpose, 0L));
    if (truth.debtMinor(purpose) == 0) {
      assertThat(order.status())
          .as("%s, an order without debt has ended", stage)
          .isEqualTo(
              truth.isCancelled(purpose) || truth.uncollectableOrders.contains(purpose)
                  ? OrderStatus.CANCELLED
                  : OrderStatus.PAID);
    }
  }

  private void checkPayment(String stage, TruePayment payment, List<PaymentView> parts) {
    if (parts.isEmpty() && !payment.isReportedByProvider) {
      // No provider has reported it, and the orders, which are right, have no use for it.
      return;
    }
    assertThat(Books.amountMinor(parts))
        .as("%s, money is in the books once", stage)
        .isEqualTo(payment.amountMinor());
    if (!payment.has(ReversalState.DISPUTED)) {
      List<Long> waiting = Books.unapplied(parts).stream().map(books::leftMinor).toList();
      assertThat(waiting.stream().mapToLong(Long::longValue).sum())
          .as("%s, the money that pays no order waits", stage)
          .isEqualTo(payment.leftMinor(Purpose.NO_ORDER));
      assertThat(waiting).as("%s, money that is gone does not wait", stage).doesNotContain(0L);
    }
    if (!payment.reversals.isEmpty()) {
      assertThat(books.receiptOf(parts.get(0)).unassignedMinor())
          .as("%s, no reversal is unassigned", stage)
          .isZero();
    }
  }

  /**
   * Checks that each shop has heard of its order's payment once, and of each refund and dispute.
   */
  void checkEvents() {
    for (Purpose order : state.orderIds.keySet()) {
      List<JsonObject> events = books.events(order);
      assertThat(
              events.stream().filter(event -> event.getString("type").equals("order.paid")).count())
          .as("a paid order has one order.paid")
          .isEqualTo(books.isPaid(order) ? 1 : 0);
      List<String> announcedRefs =
          events.stream()
              .map(event -> event.getJsonObject("data"))
              .map(EventFollower::reversalRefOf)
              .toList();
      List<String> trueRefs =
          truth.payments.stream()
              .flatMap(payment -> payment.reversalsInEffect().stream())
              .filter(reversal -> reversal.shares.containsKey(order))
              .map(reversal -> reversal.ref)
              .toList();
      assertThat(trueRefs).as("a shop hears of each refund and dispute").isSubsetOf(announcedRefs);
      if (!truth.isCancelled(order)) {
        checkWhatShopKnows(order, new EventFollower(events, trueRefs));
      }
    }
  }

  private void checkWhatShopKnows(Purpose order, EventFollower shop) {
    EventFollower.Totals trueTotals =
        new EventFollower.Totals(truth.refundedMinor(order), truth.disputedMinor(order));
    assertThat(shop.sumOfReversals())
        .as("an order's events add up to its refunds and disputes")
        .isEqualTo(trueTotals);
    if (books.isPaid(order)) {
      assertThat(shop.latestTotals())
          .as("a paid order's latest event has its refunded and disputed amounts")
          .isEqualTo(trueTotals);
    }
  }

  /** Checks the events of reversals that have been on the right orders from the start. */
  void checkEventAmounts(List<TrueReversal> reversals) {
    for (TrueReversal reversal : reversals) {
      for (Purpose order : state.orderIds.keySet()) {
        if (reversal.state != ReversalState.UNDONE && !truth.isCancelled(order)) {
          Optional<Long> latestAmount =
              books.events(order).stream()
                  .map(event -> event.getJsonObject("data"))
                  .filter(data -> EventFollower.reversalRefOf(data).equals(reversal.ref))
                  .map(data -> data.getJsonNumber("amountMinor").longValue())
                  .reduce((earlier, later) -> later);
          assertThat(latestAmount)
              .as("an order's events have its own share of a reversal")
              .isEqualTo(Optional.ofNullable(reversal.shares.get(order)));
        }
      }
    }
  }

  void checkTenants() {
    for (Purpose viewer : state.orderIds.keySet()) {
      List<PaymentView> visible = books.payments(state.tenantOf(viewer));
      for (Purpose order : state.orderIds.keySet()) {
        boolean isOwn = state.tenantOf(order).equals(state.tenantOf(viewer));
        assertThat(books.bookedMinor(visible, order))
            .as("a tenant sees its own orders' payments, and no others")
            .isEqualTo(isOwn ? truth.paidMinor(order) : 0);
        if (order != viewer && truth.paidMinor(order) > 0) {
          state.noteEffectOf(Tenants.class);
        }
      }
    }
  }

  /**
   * Checks that the operator's refunds of unapplied money count towards the approval threshold, and
   * belong to the tenant of the order that the money was meant for.
   *
   * @param paymentIds the refunded payments by refund id
   */
  void checkOperatorsRefunds(
      Map<String, String> paymentIds, TestedApprovalServices approvalServices) {
    Map<String, Long> sumsByOrder = new HashMap<>();
    for (PaymentView part : books.payments(TenantScope.ALL)) {
      List<RefundView> made =
          books.refunds(null).stream()
              .filter(
                  refund ->
                      refund.status() == RefundStatus.DONE
                          || state.takenBackIds.contains(refund.id()))
              .filter(refund -> part.id().equals(paymentIds.get(refund.id())))
              .toList();
      long madeMinor = made.stream().mapToLong(RefundView::amountMinor).sum();
      assertThat(approvalServices.earlierOutflowMinor(null, part.id()))
          .as("a payment's approval sum is what the operator has refunded of it")
          .isEqualTo(madeMinor);
      state.orderIds.forEach(
          (order, id) -> {
            if (id.equals(part.order())) {
              sumsByOrder.merge(id, madeMinor, Long::sum);
              assertThat(books.refundsOf(state.tenantOf(order)))
                  .as("a tenant sees the refunds of its payments")
                  .containsAll(made);
            }
          });
    }
    // The order's sum also has the payments that the operator has dismissed or marked as refunded.
    sumsByOrder.forEach(
        (orderId, minor) ->
            assertThat(approvalServices.earlierOutflowMinor(orderId, null))
                .as("an order's approval sum includes the operator's refunds of its money")
                .isGreaterThanOrEqualTo(minor));
  }
}
