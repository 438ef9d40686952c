package org.justonce.simulation;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.justonce.provider.generic.GenericAccount;
import org.justonce.provider.reconcile.TestedShop;
import org.justonce.stripe.StripeLedger;

/** Who acts at the providers: their staff, banks, and other applications on the account. */
final class Outsiders {

  private final World world;
  private final StripeLedger stripe;

  Outsiders(World world) {
    this.world = world;
    this.stripe = world.shop.stripe;
  }

  private Optional<String> atStripe(String kind, String status) {
    return world.any(stripe.all(kind, "status", status)).map(one -> one.getString("id"));
  }

  private Optional<GenericAccount> generic() {
    return world.any(List.copyOf(world.shop.generic.values()));
  }

  void anotherApplicationTakesMoney() {
    Map<String, String> metadata =
        world.oneOf(
            List.of(
                Map.of(),
                Map.of("orderId", "WEB-77"),
                Map.of("orderId", "WEB-78", "justonceInstallation", "another")));
    if (world.providers.contains("stripe")) {
      world.note("another application takes " + stripe.payElsewhere(700, metadata));
    }
  }

  /** Of any amount, and now and then under the reference of an earlier one. */
  void aTransferArrives() {
    Optional<String> order = world.order("INVENTORY_RESERVED");
    Optional<GenericAccount> found = generic();
    if (order.isEmpty() || found.isEmpty()) {
      return;
    }
    GenericAccount account = found.get();
    if (world.oneIn(8)) {
      world.note("unreadable money arrives for " + order.get());
      account.reportUnreadably(order.get());
      return;
    }
    GenericAccount.Paid money =
        new GenericAccount.Paid(
            world
                .any(account.payments)
                .filter(earlier -> world.oneIn(3))
                .map(GenericAccount.Paid::ref)
                .orElse("transfer-" + world.ledgers.payments().size()),
            order.get(),
            world.oneOf(List.of(400, 700, 900, TestedShop.TOTAL, 2000)));
    if (!account.payments.contains(money)) {
      world.note("a transfer arrives: " + money);
      account.report(money);
    }
  }

  void staffRefund() {
    world
        .any(world.ledgers.payments())
        .ifPresent(
            paid -> {
              world.note("staff refund 200 of " + paid.ref());
              if (!paid.ref().startsWith("pi_")) {
                world.shop.generic.values().stream()
                    .filter(
                        one -> one.payments.stream().anyMatch(own -> own.ref().equals(paid.ref())))
                    .forEach(one -> one.refundByStaff(paid.ref(), 200));
              } else if (stripe.refundable(paid.ref()) >= 200) {
                stripe.refund(paid.ref(), 200, world.oneIn(2) ? "pending" : "succeeded", Map.of());
              }
            });
  }

  void pendingMoneyEnds() {
    world.note("pending debits and refunds end");
    atStripe("payment_intent", "processing")
        .ifPresent(intent -> stripe.endDebit(intent, !world.oneIn(3)));
    atStripe("refund", "pending").ifPresent(refund -> stripe.endRefund(refund, world.oneIn(2)));
    generic()
        .ifPresent(
            account ->
                world
                    .any(
                        account.refunds.values().stream()
                            .filter(one -> one.status().equals("pending"))
                            .toList())
                    .ifPresent(refund -> account.endRefund(refund, world.oneIn(2))));
  }

  void aBankActs() {
    world.note("a bank acts");
    switch (world.random.nextInt(6)) {
      case 0 ->
          atStripe("refund", "succeeded")
              .filter(one -> !stripe.holds.isRelease(one))
              .ifPresent(one -> stripe.endRefund(one, false));
      case 1 -> atStripe("dispute", "lost").ifPresent(one -> reinstate(one, 2));
      case 2 ->
          atStripe("dispute", "needs_response")
              .ifPresent(one -> reinstate(one, world.random.nextInt(3)));
      case 3 ->
          atStripe("dispute", "needs_response")
              .ifPresent(one -> stripe.prevent(one, world.oneIn(2)));
      default ->
          atStripe("payment_intent", "succeeded")
              .filter(intent -> stripe.disputed(intent) == 0)
              .ifPresent(stripe::dispute);
    }
  }

  private void reinstate(String dispute, int halves) {
    stripe.decide(dispute, stripe.get(dispute).getInt("amount") * halves / 2);
  }
}
