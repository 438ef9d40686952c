package org.justonce.simulation.money;

import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.justonce.provider.reconcile.TestedShop;
import org.justonce.stripe.StripeApi.Fault;
import org.justonce.stripe.StripeLedger;

/**
 * A Stripe account. Its refunds and disputes name no order, and a dispute takes a whole payment.
 */
final class FakeStripe implements FakeProvider {
  private static final String NAME = "stripe";

  private final TestedShop shop;
  private final StripeLedger ledger;

  FakeStripe(TestedShop shop) {
    this.shop = shop;
    ledger = shop.stripe;
  }

  @Override
  public String receive(long amountMinor, String orderId) {
    // With the installation's id in its metadata, the payment counts as this application's.
    String installation = shop.accounts.findOrCreate(NAME).installationId();
    return ledger.payAnotherApplication(
        Math.toIntExact(amountMinor),
        Map.of("orderId", orderId, "justonceInstallation", installation));
  }

  @Override
  public String authorize(String pageId) {
    return ledger.pay(pageId);
  }

  @Override
  public boolean hasHold() {
    return !ledger.all("payment_intent", "status", "requires_capture").isEmpty();
  }

  @Override
  public Map<String, Long> capturesOf(String holdRef) {
    return Map.of(holdRef, (long) ledger.get(holdRef).getInt("amount_received", 0));
  }

  @Override
  public String refund(String paymentRef, long amountMinor, String orderId) {
    return ledger.refund(paymentRef, Math.toIntExact(amountMinor), "succeeded", Map.of());
  }

  @Override
  public void endRefund(String refundRef, boolean succeeds) {
    ledger.endRefund(refundRef, succeeds);
  }

  @Override
  public List<LedgerRefund> refunds() {
    return ledger.all("refund").stream()
        .map(
            refund ->
                new LedgerRefund(
                    refund.getString("id"),
                    refund.getString("payment_intent"),
                    refund.getInt("amount"),
                    refund.getJsonObject("metadata").getString("refundId", null),
                    refund.getString("status").equals("pending")))
        .toList();
  }

  @Override
  public String openDispute(String paymentRef, long amountMinor, String orderId) {
    return ledger.openDispute(paymentRef);
  }

  @Override
  public void closeDispute(String disputeRef, long lostMinor) {
    // Stripe's timestamps are whole seconds, and no bank decides within one.
    shop.clock.advance(Duration.ofSeconds(2));
    ledger.closeDispute(
        disputeRef, ledger.get(disputeRef).getInt("amount") - Math.toIntExact(lostMinor));
  }

  @Override
  public void completePendingCaptures() {
    shop.stripeApi.processDueWork();
  }

  @Override
  public void injectFaults(Function<String, Fault> faultOfCall) {
    shop.stripeApi.injectFaults(faultOfCall);
  }

  @Override
  public List<Webhook> takeWebhooks() {
    return ledger.takeWebhooks().stream().map(this::webhookOf).toList();
  }

  private Webhook webhookOf(JsonObject event) {
    String objectId = event.getJsonObject("data").getJsonObject("object").getString("id");
    return new Webhook(event.getString("type") + " " + objectId, () -> shop.deliver(NAME, event));
  }
}
