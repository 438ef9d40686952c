package org.justonce.simulation.money;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.justonce.order.ChangeResult;
import org.justonce.simulation.money.Dimensions.Day;
import org.justonce.simulation.money.Dimensions.Funds;
import org.justonce.simulation.money.Dimensions.Mistake;
import org.justonce.simulation.money.Dimensions.PaymentFields;
import org.justonce.simulation.money.Dimensions.Protocol;
import org.justonce.simulation.money.Dimensions.Restore;
import org.justonce.simulation.money.Dimensions.Tenants;
import org.justonce.simulation.money.Truth.Purpose;
import org.justonce.simulation.money.Truth.TruePayment;

/** Places the scenario's orders, lets the customer pay, and ends the customer's hold. */
final class Checkout {
  private final HistoryState state;
  private final FakeProvider provider;
  private final ProviderNetwork network;
  private final Funds funds;

  Checkout(HistoryState state, FakeProvider provider, ProviderNetwork network) {
    this.state = state;
    this.provider = provider;
    this.network = network;
    funds = state.scenario.get(Funds.class);
  }

  /** Returns the payment that the history is about. Its webhooks are not delivered yet. */
  TruePayment orderAndPay() {
    boolean losesOrders = state.scenario.has(Restore.ORDERS_LOST);
    if (losesOrders) {
      state.shop.backUpDatabase();
    }
    placeOrders();
    String namedOrderId = orderIdThatCustomerNames();
    if (losesOrders) {
      state.log("a restore loses the orders, and the shop places them again");
      state.shop.restoreDatabase();
      placeOrders();
      state.noteEffectOf(Restore.class);
    }
    if (funds == Funds.PAID_TWICE) {
      transfer(Purpose.ORDER_A, Purpose.ORDER_A.totalMinor, true);
    }
    if (funds == Funds.SECOND_INSTALMENT_OVERPAYS) {
      transfer(Purpose.ORDER_A, 5000, true);
    }
    if (funds.isHold()) {
      state.log("the customer authorizes ORDER_A");
      String pageId = state.shop.openPaymentPage(namedOrderId, state.providerName()).orElseThrow();
      return state.truth.receive(provider.authorize(pageId), Map.of());
    }
    state.noteEffectOf(Funds.class);
    TruePayment payment = pay(funds.shares(), namedOrderId);
    // Stripe's stand-in dates its events itself.
    if (state.scenario.has(Day.LAST_MONTH) && !state.scenario.has(Protocol.STRIPE)) {
      state.latePayment = payment;
    }
    return payment;
  }

  private void placeOrders() {
    place(Purpose.ORDER_A);
    if (funds.shares().containsKey(Purpose.ORDER_B)) {
      place(Purpose.ORDER_B);
    }
    if (state.scenario.has(Tenants.TWO_TENANTS) || !state.scenario.has(Mistake.NO_MISTAKE)) {
      place(Purpose.ORDER_C);
    }
  }

  private void place(Purpose order) {
    String terms =
        funds.isHold() && order == Purpose.ORDER_A
            ? "'capture':'manual'"
            : "'dueAt':'2099-01-01T00:00:00Z','partialPayments':"
                + (funds == Funds.INSTALMENT || funds == Funds.SECOND_INSTALMENT_OVERPAYS);
    String body =
        "{'currency':'EUR',%s,'lines':[{'name':'Advice','quantity':1,'unitPriceMinor':%d}]}"
            .formatted(terms, order.totalMinor);
    state.orderIds.put(
        order,
        state.shop.services.placeOrder(state.tenantOf(order).singleTenant().orElseThrow(), body));
  }

  private String orderIdThatCustomerNames() {
    if (state.scenario.has(Mistake.CUSTOMER_NAMES_WRONG_ORDER)) {
      state.noteEffectOf(Mistake.class);
      return state.orderIds.get(Purpose.ORDER_C);
    }
    return switch (state.scenario.get(PaymentFields.class)) {
      case NAMES_ORDER -> state.orderIds.get(Purpose.ORDER_A);
      case NAMES_NO_ORDER -> null;
      case NAMES_UNKNOWN_ORDER -> "INV-77";
    };
  }

  private TruePayment pay(Map<Purpose, Long> shares, String namedOrderId) {
    String ref = provider.receive(Truth.sum(shares), namedOrderId);
    state.log("the customer pays " + shares + " as " + ref);
    return state.truth.receive(ref, shares);
  }

  /** Makes a further payment that names its order. Its webhooks arrive at once, or never. */
  TruePayment transfer(Purpose order, long amountMinor, boolean isReported) {
    TruePayment payment = pay(Map.of(order, amountMinor), state.orderIds.get(order));
    List<FakeProvider.Webhook> webhooks = provider.takeWebhooks();
    if (isReported) {
      network.deliver(webhooks);
      payment.isReportedByProvider = true;
    }
    return payment;
  }

  /** Captures the hold or lets it lapse, unless Justonce has had a reason to release it. */
  void endHold(TruePayment payment) {
    network.runJobs();
    if (state.truth.isCancelled(Purpose.ORDER_A)) {
      assertThat(provider.hasHold()).as("a cancelled order's hold is released").isFalse();
    } else if (!provider.hasHold()) {
      // A claim under another reference looks like other money, which makes the hold needless.
      assertThat(payment.aliases).as("a hold that is an order's only money is kept").isNotEmpty();
    } else {
      if (funds == Funds.HOLD_LAPSED) {
        state.log("eight days pass");
        state.shop.clock.advance(Duration.ofDays(8));
      } else {
        capture(payment);
      }
      network.runJobs();
      state.noteEffectOf(Funds.class);
    }
    assertThat(provider.hasHold()).as("each hold ends").isFalse();
    Map<String, Long> captures = provider.capturesOf(payment.ref);
    assertThat(Truth.sum(captures))
        .as("what the shop asked for is captured, once")
        .isEqualTo(payment.amountMinor());
    if (!captures.isEmpty() && !captures.containsKey(payment.ref)) {
      payment.aliases.add(payment.ref);
      payment.ref = captures.keySet().iterator().next();
    }
  }

  private void capture(TruePayment payment) {
    payment.shares.putAll(funds.shares());
    state.truth.forgivenMinor.merge(
        Purpose.ORDER_A, state.truth.debtMinor(Purpose.ORDER_A), Math::max);
    state.log("the shop captures " + payment.amountMinor());
    assertThat(state.shop.capture(state.orderIds.get(Purpose.ORDER_A), payment.amountMinor()))
        .as("held money can be captured")
        .isInstanceOf(ChangeResult.Changed.class);
  }
}
