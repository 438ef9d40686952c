package org.justonce.simulation;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.justonce.provider.generic.GenericAccount;
import org.justonce.provider.reconcile.TestedShop;
import org.justonce.stripe.StripeLedger;

/** The simulated actions of third parties: providers' staff, banks and other applications. */
final class ThirdPartyActions {

  private final SimulationState state;
  private final StripeLedger stripe;

  ThirdPartyActions(SimulationState state) {
    this.state = state;
    this.stripe = state.shop.stripe;
  }

  private Optional<String> anyStripeId(String kind, String status) {
    return state.pickIfAny(stripe.all(kind, "status", status)).map(entry -> entry.getString("id"));
  }

  private Optional<GenericAccount> anyNonStripeAccount() {
    return state.pickIfAny(List.copyOf(state.shop.genericAccounts.values()));
  }

  void payAnotherApplication() {
    Map<String, String> metadata =
        state.pick(
            List.of(
                Map.of(),
                Map.of("orderId", "WEB-77"),
                Map.of("orderId", "WEB-78", "justonceInstallation", "another")));
    if (state.providers.contains("stripe")) {
      state.log("another application takes " + stripe.payAnotherApplication(700, metadata));
    }
  }

  /** Reports a bank transfer of a random amount, sometimes with an earlier payment's reference. */
  void sendBankTransfer() {
    Optional<String> order = state.pickOrder("INVENTORY_RESERVED");
    Optional<GenericAccount> chosenAccount = anyNonStripeAccount();
    if (order.isEmpty() || chosenAccount.isEmpty()) {
      return;
    }
    GenericAccount account = chosenAccount.get();
    if (state.chanceOneIn(8)) {
      state.log("unreadable money arrives for " + order.get());
      account.emitMalformedPayment(order.get());
      return;
    }
    GenericAccount.Payment transfer =
        new GenericAccount.Payment(
            state
                .pickIfAny(account.payments)
                .filter(earlier -> state.chanceOneIn(3))
                .map(GenericAccount.Payment::ref)
                .orElse("transfer-" + state.ledgers.payments().size()),
            order.get(),
            state.pick(List.of(400, 700, 900, TestedShop.ORDER_TOTAL, 2000)));
    if (!account.payments.contains(transfer)) {
      state.log("a transfer arrives: " + transfer);
      account.receivePayment(transfer);
    }
  }

  void refundAsStaff() {
    state
        .pickIfAny(state.ledgers.payments())
        .ifPresent(
            payment -> {
              state.log("staff refund 200 of " + payment.ref());
              if (!payment.ref().startsWith("pi_")) {
                state.shop.genericAccounts.values().stream()
                    .filter(
                        entry ->
                            entry.payments.stream()
                                .anyMatch(paid -> paid.ref().equals(payment.ref())))
                    .forEach(entry -> entry.refundByStaff(payment.ref(), 200));
              } else if (stripe.refundableAmount(payment.ref()) >= 200) {
                stripe.refund(
                    payment.ref(), 200, state.chanceOneIn(2) ? "pending" : "succeeded", Map.of());
              }
            });
  }

  void completeDebitsAndRefunds() {
    state.log("pending debits and refunds end");
    anyStripeId("payment_intent", "processing")
        .ifPresent(intent -> stripe.completeDebit(intent, !state.chanceOneIn(3)));
    anyStripeId("refund", "pending")
        .ifPresent(refund -> stripe.endRefund(refund, state.chanceOneIn(2)));
    anyNonStripeAccount()
        .ifPresent(
            account ->
                state
                    .pickIfAny(
                        account.refunds.values().stream()
                            .filter(entry -> entry.status().equals("pending"))
                            .toList())
                    .ifPresent(refund -> account.endRefund(refund, state.chanceOneIn(2))));
  }

  void changeDisputeOrFailRefund() {
    state.log("a bank acts");
    switch (state.random.nextInt(9)) {
      case 0 ->
          anyStripeId("refund", "succeeded")
              .filter(entry -> !stripe.holds.isRelease(entry))
              .ifPresent(entry -> stripe.endRefund(entry, false));
      case 1 -> anyStripeId("dispute", "lost").ifPresent(entry -> closeDispute(entry, 2));
      case 2 ->
          anyStripeId("dispute", "needs_response")
              .ifPresent(entry -> closeDispute(entry, state.random.nextInt(3)));
      case 3 ->
          anyStripeId("dispute", "needs_response")
              .ifPresent(entry -> stripe.closeDisputeAsPrevented(entry, state.chanceOneIn(2)));
      case 4 -> anyStripeId("dispute", "under_review").ifPresent(stripe::moveDisputedFunds);
      case 5 ->
          anyStripeId("dispute", "under_review")
              .ifPresent(entry -> closeDispute(entry, state.random.nextInt(3)));
      default ->
          anyStripeId("payment_intent", "succeeded")
              .filter(
                  intent -> stripe.disputedAmount(intent) == 0 && !stripe.hasOpenDispute(intent))
              .ifPresent(this::openDispute);
    }
  }

  /** Some disputes go under review, where their funds are reinstated and may be withdrawn again. */
  private void openDispute(String intent) {
    String dispute = stripe.openDispute(intent);
    if (state.chanceOneIn(3)) {
      stripe.updateDispute(dispute, "under_review");
      for (int moves = 1 + state.random.nextInt(2); moves > 0; moves--) {
        stripe.moveDisputedFunds(dispute);
      }
    }
  }

  private void closeDispute(String dispute, int halvesWonBack) {
    stripe.closeDispute(dispute, stripe.get(dispute).getInt("amount") * halvesWonBack / 2);
  }
}
