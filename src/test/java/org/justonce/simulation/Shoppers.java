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
import org.justonce.simulation.Memory.Link;
import org.justonce.stripe.StripeApi.Response;

/** The simulated actions of the shop and its customers. */
final class Shoppers {

  private static final List<Response> BROKEN_LOOKUPS =
      List.of(
          new Response(404, "", false),
          new Response(500, "", false),
          new Response(200, "{\"status\":\"on hold\"}", false));

  private final World world;
  private final BiConsumer<Link, String> paymentListener;
  private final List<Runnable> refundRequests = new ArrayList<>();
  private int giftCardCount;

  /** The listener gets the link and reference of each payment that polling must discover. */
  Shoppers(World world, BiConsumer<Link, String> paymentListener) {
    this.world = world;
    this.paymentListener = paymentListener;
  }

  void place() {
    String kind =
        world.oneOf(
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
          case "to capture" -> world.shop.placeManual();
          case "as an invoice" -> world.shop.placeInvoice(Duration.ofMinutes(10));
          default -> world.shop.place(kind.equals("in parts"));
        };
    world.orders.add(order);
    if (kind.equals("to capture")) {
      world.manualOrders.add(order);
    }
    world.log("the shop places " + order + ", " + kind);
    if (!world.oneIn(4) || world.manualOrders.contains(order)) {
      checkOut(order);
    }
  }

  void checkOut() {
    world.order("INVENTORY_RESERVED").ifPresent(this::checkOut);
  }

  private void checkOut(String order) {
    String provider = world.oneOf(world.providers);
    try {
      world
          .shop
          .open(order, provider)
          .ifPresent(page -> visitPaymentPage(new Link(provider, page, order)));
    } catch (ProblemException e) {
      assertThat(e.problem().type().retryable()).as(e.problem().detail()).isTrue();
    }
  }

  private void visitPaymentPage(Link link) {
    if (!world.memory.links.contains(link)) {
      world.memory.links.add(link);
      world.log("the shop opens " + link);
      if (link.provider().equals("odd") && world.oneIn(2)) {
        world.log("  its lookups fail for good");
        world.shop.generic.get("odd").lookupOverrides.put(link.page(), world.oneOf(BROKEN_LOOKUPS));
      }
    }
    if (!world.oneIn(4)) {
      pay(link);
    }
  }

  void pay() {
    world.any(world.memory.links).ifPresent(this::pay);
  }

  private void pay(Link link) {
    GenericAccount account = world.shop.generic.get(link.provider());
    if (account == null ? !world.shop.stripe.isOpen(link.page()) : !account.isOpen(link.page())) {
      return;
    }
    world.log("the customer pays " + link.page());
    if (world.manualOrders.contains(link.order())) {
      world.log(
          "  which holds "
              + (account == null ? world.shop.stripe.pay(link.page()) : account.pay(link.page())));
    } else if (account != null) {
      String ref = account.pay(link.page(), world.oneIn(2));
      if (link.provider().equals("odd") && !account.lookupOverrides.containsKey(link.page())) {
        paymentListener.accept(link, ref);
      }
    } else if (world.oneIn(5)) {
      world.shop.stripe.debit(link.page());
    } else {
      paymentListener.accept(link, world.shop.stripe.pay(link.page()));
    }
  }

  void payAPart() {
    world
        .order("INVENTORY_RESERVED")
        .ifPresent(
            order -> {
              world.log("the shop reports a gift card of 300 for " + order);
              world.shop.books.orders.markPaid(
                  TenantScope.of(TestedOrders.TENANT),
                  new PaymentFact("gift", "gift-" + giftCardCount++, order, 300, "EUR"),
                  Arrival.byApi());
            });
  }

  void cancel() {
    world
        .order("INVENTORY_RESERVED")
        .ifPresent(
            order -> {
              world.log("the shop cancels " + order);
              world.shop.cancel(order);
            });
  }

  void extend() {
    world
        .order("INVENTORY_RESERVED")
        .ifPresent(
            order -> {
              world.log("the shop extends " + order);
              Instant later = StoredInstant.now().plus(Duration.ofMinutes(40));
              world.shop.books.deadlines.extend(
                  TenantScope.ALL,
                  order,
                  world.oneIn(2) ? new ExtendOrder(later, null) : new ExtendOrder(null, later),
                  Arrival.byApi());
            });
  }

  void requestRefund() {
    world
        .order("PAID")
        .ifPresent(
            order -> {
              int number = refundRequests.size();
              int amount = world.oneOf(List.of(201, 201, 601, 1201)) + number;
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
    world.any(refundRequests).ifPresent(Runnable::run);
  }

  void repeatAllRefundRequests() {
    refundRequests.forEach(Runnable::run);
  }
}
