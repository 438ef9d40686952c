package org.justonce.simulation;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.justonce.provider.generic.GenericAccount;
import org.justonce.provider.reconcile.TestedShop;
import org.justonce.stripe.StripeLedger;

/** The simulated actions of third parties: providers' staff, banks and other applications. */
final class Outsiders {

  private final World world;
  private final StripeLedger stripe;

  Outsiders(World world) {
    this.world = world;
    this.stripe = world.shop.stripe;
  }

  private Optional<String> anyStripeId(String kind, String status) {
    return world.any(stripe.all(kind, "status", status)).map(entry -> entry.getString("id"));
  }

  private Optional<GenericAccount> anyGenericAccount() {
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
      world.log("another application takes " + stripe.payElsewhere(700, metadata));
    }
  }

  /** Reports a bank transfer of a random amount, sometimes with an earlier payment's reference. */
  void aTransferArrives() {
    Optional<String> order = world.order("INVENTORY_RESERVED");
    Optional<GenericAccount> chosenAccount = anyGenericAccount();
    if (order.isEmpty() || chosenAccount.isEmpty()) {
      return;
    }
    GenericAccount account = chosenAccount.get();
    if (world.oneIn(8)) {
      world.log("unreadable money arrives for " + order.get());
      account.reportUnreadably(order.get());
      return;
    }
    GenericAccount.Payment transfer =
        new GenericAccount.Payment(
            world
                .any(account.payments)
                .filter(earlier -> world.oneIn(3))
                .map(GenericAccount.Payment::ref)
                .orElse("transfer-" + world.ledgers.payments().size()),
            order.get(),
            world.oneOf(List.of(400, 700, 900, TestedShop.TOTAL, 2000)));
    if (!account.payments.contains(transfer)) {
      world.log("a transfer arrives: " + transfer);
      account.report(transfer);
    }
  }

  void staffRefund() {
    world
        .any(world.ledgers.payments())
        .ifPresent(
            payment -> {
              world.log("staff refund 200 of " + payment.ref());
              if (!payment.ref().startsWith("pi_")) {
                world.shop.generic.values().stream()
                    .filter(
                        entry ->
                            entry.payments.stream()
                                .anyMatch(paid -> paid.ref().equals(payment.ref())))
                    .forEach(entry -> entry.refundByStaff(payment.ref(), 200));
              } else if (stripe.refundable(payment.ref()) >= 200) {
                stripe.refund(
                    payment.ref(), 200, world.oneIn(2) ? "pending" : "succeeded", Map.of());
              }
            });
  }

  void pendingMoneyEnds() {
    world.log("pending debits and refunds end");
    anyStripeId("payment_intent", "processing")
        .ifPresent(intent -> stripe.endDebit(intent, !world.oneIn(3)));
    anyStripeId("refund", "pending").ifPresent(refund -> stripe.endRefund(refund, world.oneIn(2)));
    anyGenericAccount()
        .ifPresent(
            account ->
                world
                    .any(
                        account.refunds.values().stream()
                            .filter(entry -> entry.status().equals("pending"))
                            .toList())
                    .ifPresent(refund -> account.endRefund(refund, world.oneIn(2))));
  }

  void aBankActs() {
    world.log("a bank acts");
    switch (world.random.nextInt(6)) {
      case 0 ->
          anyStripeId("refund", "succeeded")
              .filter(entry -> !stripe.holds.isRelease(entry))
              .ifPresent(entry -> stripe.endRefund(entry, false));
      case 1 -> anyStripeId("dispute", "lost").ifPresent(entry -> closeDispute(entry, 2));
      case 2 ->
          anyStripeId("dispute", "needs_response")
              .ifPresent(entry -> closeDispute(entry, world.random.nextInt(3)));
      case 3 ->
          anyStripeId("dispute", "needs_response")
              .ifPresent(entry -> stripe.prevent(entry, world.oneIn(2)));
      default ->
          anyStripeId("payment_intent", "succeeded")
              .filter(intent -> stripe.disputed(intent) == 0)
              .ifPresent(stripe::dispute);
    }
  }

  private void closeDispute(String dispute, int reinstatedHalves) {
    stripe.decide(dispute, stripe.get(dispute).getInt("amount") * reinstatedHalves / 2);
  }
}
