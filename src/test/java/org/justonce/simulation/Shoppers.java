package org.justonce.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.justonce.application.TenantScope;
import org.justonce.order.TestedOrders;
import org.justonce.order.value.Arrival;
import org.justonce.order.value.ExtendOrder;
import org.justonce.order.value.PaymentFact;
import org.justonce.platform.ProblemException;
import org.justonce.platform.StoredInstant;
import org.justonce.provider.generic.GenericAccount;
import org.justonce.simulation.KnownFacts.PaymentLink;
import org.justonce.stripe.StripeApi.Response;

/** The simulated actions of the shop and its customers. */
final class Shoppers {

  private static final List<Response> BROKEN_LOOKUPS =
      List.of(
          new Response(404, "", false),
          new Response(500, "", false),
          new Response(200, "{\"status\":\"on hold\"}", false));

  private final SimulationState world;
  private final BiConsumer<PaymentLink, String> paymentListener;
  private final List<Runnable> refundRequests = new ArrayList<>();
  private int giftCardCount;

  /** The listener gets the link and reference of each payment that polling must discover. */
  Shoppers(SimulationState world, BiConsumer<PaymentLink, String> paymentListener) {
    this.world = world;
    this.paymentListener = paymentListener;
  }

  void placeOrder() {
    String kind =
        world.pick(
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
    String order =
        switch (kind) {
          case "to capture" -> world.shop.placeManualCaptureOrder();
          case "as an invoice" -> world.shop.placeInvoice(Duration.ofMinutes(10));
          default -> world.shop.placeOrder(kind.equals("in parts"));
        };
    world.orders.add(order);
    if (kind.equals("to capture")) {
      world.manualCaptureOrders.add(order);
    }
    world.log("the shop places " + order + ", " + kind);
    if (!world.chanceOneIn(4) || world.manualCaptureOrders.contains(order)) {
      checkOut(order);
    }
  }

  void checkOut() {
    world.pickOrder("INVENTORY_RESERVED").ifPresent(this::checkOut);
  }

  private void checkOut(String order) {
    String provider = world.pick(world.providers);
    try {
      world
          .shop
          .openPaymentPage(order, provider)
          .ifPresent(page -> visitPaymentPage(new PaymentLink(provider, page, order)));
    } catch (ProblemException e) {
      assertThat(e.problem().type().retryable()).as(e.problem().detail()).isTrue();
    }
  }

  private void visitPaymentPage(PaymentLink link) {
    if (!world.knownFacts.links.contains(link)) {
      world.knownFacts.links.add(link);
      world.log("the shop opens " + link);
      // The provider named "odd" permanently fails the status lookups of some payment pages.
      if (link.provider().equals("odd") && world.chanceOneIn(2)) {
        world.log("  its lookups fail for good");
        world
            .shop
            .genericAccounts
            .get("odd")
            .lookupOverrides
            .put(link.pageId(), world.pick(BROKEN_LOOKUPS));
      }
    }
    if (!world.chanceOneIn(4)) {
      pay(link);
    }
  }

  void pay() {
    world.pickIfAny(world.knownFacts.links).ifPresent(this::pay);
  }

  private void pay(PaymentLink link) {
    GenericAccount account = world.shop.genericAccounts.get(link.provider());
    if (account == null
        ? !world.shop.stripe.isOpen(link.pageId())
        : !account.isOpen(link.pageId())) {
      return;
    }
    world.log("the customer pays " + link.pageId());
    if (world.manualCaptureOrders.contains(link.order())) {
      world.log(
          "  which holds "
              + (account == null
                  ? world.shop.stripe.pay(link.pageId())
                  : account.pay(link.pageId())));
    } else if (account != null) {
      String ref = account.pay(link.pageId(), world.chanceOneIn(2));
      if (link.provider().equals("odd") && !account.lookupOverrides.containsKey(link.pageId())) {
        paymentListener.accept(link, ref);
      }
    } else if (world.chanceOneIn(5)) {
      world.shop.stripe.startDebit(link.pageId());
    } else {
      paymentListener.accept(link, world.shop.stripe.pay(link.pageId()));
    }
  }

  void payPartByGiftCard() {
    world
        .pickOrder("INVENTORY_RESERVED")
        .ifPresent(
            order -> {
              world.log("the shop reports a gift card of 300 for " + order);
              world.shop.services.orders.markPaid(
                  TenantScope.of(TestedOrders.TENANT),
                  new PaymentFact("gift", "gift-" + giftCardCount++, order, 300, "EUR"),
                  Arrival.byApi());
            });
  }

  void cancel() {
    world
        .pickOrder("INVENTORY_RESERVED")
        .ifPresent(
            order -> {
              world.log("the shop cancels " + order);
              world.shop.cancel(order);
            });
  }

  void extendDeadline() {
    world
        .pickOrder("INVENTORY_RESERVED")
        .ifPresent(
            order -> {
              world.log("the shop extends " + order);
              Instant later = StoredInstant.now().plus(Duration.ofMinutes(40));
              world.shop.services.deadlines.extend(
                  TenantScope.ALL,
                  order,
                  world.chanceOneIn(2)
                      ? new ExtendOrder(later, null)
                      : new ExtendOrder(null, later),
                  Arrival.byApi());
            });
  }

  void requestRefund() {
    world
        .pickOrder("PAID")
        .ifPresent(
            order -> {
              int number = refundRequests.size();
              int amount = world.pick(List.of(201, 201, 601, 1201)) + number;
              refundRequests.add(
                  () -> {
                    world.log(
                        "the shop requests refund %d: %d of %s".formatted(number, amount, order));
                    world.shop.refund(order, amount, "R-" + number, null);
                  });
              refundRequests.get(number).run();
            });
  }

  void repeatARefundRequest() {
    world.pickIfAny(refundRequests).ifPresent(Runnable::run);
  }

  void repeatAllRefundRequests() {
    refundRequests.forEach(Runnable::run);
  }
}
