package org.justonce.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.justonce.business.TenantScope;
import org.justonce.order.TestedOrders;
import org.justonce.order.command.ExtendOrder;
import org.justonce.payment.Arrival;
import org.justonce.payment.PaymentFact;
import org.justonce.platform.ProblemException;
import org.justonce.provider.generic.GenericAccount;
import org.justonce.refund.RefundResult;
import org.justonce.simulation.KnownFacts.PaymentLink;
import org.justonce.sql.StoredInstant;
import org.justonce.stripe.StripeApi.Response;

/** The simulated actions of the shop and its customers. */
final class Shoppers {

  private static final List<Response> FAILED_LOOKUP_RESPONSES =
      List.of(
          new Response(404, "", false),
          new Response(500, "", false),
          new Response(200, "{\"status\":\"on hold\"}", false));

  private final SimulationState state;
  private final Purchases purchases;
  private final BiConsumer<PaymentLink, String> paymentListener;
  private final List<Runnable> refundRequests = new ArrayList<>();
  private final Map<Integer, String> refundIds = new HashMap<>();
  private int giftCardCount;

  /** The listener gets the link and reference of each payment that polling must discover. */
  Shoppers(
      SimulationState state, Purchases purchases, BiConsumer<PaymentLink, String> paymentListener) {
    this.state = state;
    this.purchases = purchases;
    this.paymentListener = paymentListener;
  }

  void placeOrder() {
    String kind =
        state.pick(
            List.of(
                "to capture",
                "to capture",
                "to capture",
                "as an invoice",
                "in parts",
                "in parts",
                "in parts",
                "whole",
                "whole"));
    (state.chanceOneIn(3) ? Optional.of(placeWithoutReference(kind)) : purchases.placeNew(kind))
        .filter(order -> !state.chanceOneIn(4) || state.manualCaptureOrders.contains(order))
        .ifPresent(this::checkOut);
  }

  private String placeWithoutReference(String kind) {
    String order =
        switch (kind) {
          case "to capture" -> state.shop.placeManualCaptureOrder();
          case "as an invoice" -> state.shop.placeInvoice(Duration.ofMinutes(10));
          default -> state.shop.placeOrder(kind.equals("in parts"));
        };
    state.addOrder(order, kind);
    state.log("the shop places " + order + ", " + kind);
    return order;
  }

  void placeAnOrderAgain() {
    purchases.placeAgain().ifPresent(this::checkOut);
  }

  void checkOut() {
    state.pickOrder("INVENTORY_RESERVED").ifPresent(this::checkOut);
  }

  private void checkOut(String order) {
    String provider = state.pick(state.providers);
    try {
      state
          .shop
          .openPaymentPage(order, provider)
          .ifPresent(page -> visitPaymentPage(new PaymentLink(provider, page, order)));
    } catch (ProblemException e) {
      assertThat(e.problem().type().retryable()).as(e.problem().detail()).isTrue();
    }
  }

  private void visitPaymentPage(PaymentLink link) {
    if (!state.knownFacts.links.contains(link)) {
      state.knownFacts.links.add(link);
      state.log("the shop opens " + link);
      // The provider named "odd" permanently fails the status lookups of some payment pages.
      if (link.provider().equals("odd") && state.chanceOneIn(2)) {
        state.log("  its lookups fail for good");
        state
            .shop
            .genericAccounts
            .get("odd")
            .lookupOverrides
            .put(link.pageId(), state.pick(FAILED_LOOKUP_RESPONSES));
      }
    }
    if (!state.chanceOneIn(4)) {
      pay(link);
    }
  }

  void pay() {
    state.pickIfAny(state.knownFacts.links).ifPresent(this::pay);
  }

  private void pay(PaymentLink link) {
    GenericAccount account = state.shop.genericAccounts.get(link.provider());
    if (account == null
        ? !state.shop.stripe.isOpen(link.pageId())
        : !account.isOpen(link.pageId())) {
      return;
    }
    state.log("the customer pays " + link.pageId());
    if (state.manualCaptureOrders.contains(link.order())) {
      state.log(
          "  which holds "
              + (account == null
                  ? state.shop.stripe.pay(link.pageId())
                  : account.pay(link.pageId())));
    } else if (account != null) {
      String ref = account.pay(link.pageId(), state.chanceOneIn(2));
      if (link.provider().equals("odd") && !account.lookupOverrides.containsKey(link.pageId())) {
        paymentListener.accept(link, ref);
      }
    } else if (state.chanceOneIn(5)) {
      state.shop.stripe.startDebit(link.pageId());
    } else {
      paymentListener.accept(link, state.shop.stripe.pay(link.pageId()));
    }
  }

  void payPartByGiftCard() {
    state
        .pickOrder("INVENTORY_RESERVED")
        .ifPresent(
            order -> {
              state.log("the shop reports a gift card of 300 for " + order);
              state.shop.services.orders.markPaid(
                  TenantScope.of(TestedOrders.TENANT),
                  new PaymentFact("gift", "gift-" + giftCardCount++, order, 300, "EUR"),
                  Arrival.byApi());
            });
  }

  void cancel() {
    state
        .pickOrder("INVENTORY_RESERVED")
        .ifPresent(
            order -> {
              state.log("the shop cancels " + order);
              state.shop.cancel(order);
            });
  }

  void extendDeadline() {
    state
        .pickOrder("INVENTORY_RESERVED")
        .ifPresent(
            order -> {
              state.log("the shop extends " + order);
              Instant later = StoredInstant.now().plus(Duration.ofMinutes(40));
              state.shop.services.deadlines.extend(
                  TenantScope.ALL,
                  order,
                  state.chanceOneIn(2)
                      ? new ExtendOrder(later, null)
                      : new ExtendOrder(null, later),
                  Arrival.byApi());
            });
  }

  void requestRefund() {
    state
        .pickOrder("PAID")
        .ifPresent(
            order -> {
              int number = refundRequests.size();
              int amount = state.pick(List.of(201, 201, 601, 1201)) + number;
              refundRequests.add(() -> refund(purchases.currentOrder(order), amount, number));
              refundRequests.get(number).run();
            });
  }

  private void refund(String order, int amount, int number) {
    state.log("the shop requests refund %d: %d of %s".formatted(number, amount, order));
    if (state.shop.refund(order, amount, "R-" + number, null)
        instanceof RefundResult.Accepted accepted) {
      String id = accepted.parts().get(0).view().id();
      assertThat(refundIds.computeIfAbsent(number, any -> id))
          .as("refund id: of request %d", number)
          .isEqualTo(id);
    }
  }

  void repeatARefundRequest() {
    state.pickIfAny(refundRequests).ifPresent(Runnable::run);
  }

  List<Runnable> refundRequests() {
    return refundRequests;
  }
}
