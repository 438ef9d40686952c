package org.justonce.simulation.money;

import com.stripe.net.Webhook;
import jakarta.json.JsonObject;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.justonce.provider.generic.GenericAccount;
import org.justonce.simulation.money.Dimensions.Funds;
import org.justonce.simulation.money.Dimensions.ReversalFields;
import org.justonce.stripe.StripeApi.Fault;

/** A provider with the generic protocol, whose webhooks have the scenario's optional fields. */
final class FakeGenericProvider implements FakeProvider {
  private final HistoryState state;
  private final GenericAccount account;
  private final Map<String, GenericAccount.Dispute> disputes = new HashMap<>();

  FakeGenericProvider(HistoryState state) {
    this.state = state;
    account = state.shop.genericAccounts.get(state.providerName());
    account.capturesGetNewReference = state.scenario.has(Funds.HOLD_CAPTURED_UNDER_NEW_REFERENCE);
    account.reversalsHaveOrderId = state.scenario.get(ReversalFields.class).hasOrderId();
    account.refundsHaveRefundId = state.scenario.get(ReversalFields.class).hasRefundId();
  }

  @Override
  public String receive(long amountMinor, String orderId) {
    return account.receivePayment(
        new GenericAccount.Payment("transfer-" + account.payments.size(), orderId, amountMinor));
  }

  @Override
  public String authorize(String pageId) {
    return account.pay(pageId);
  }

  @Override
  public boolean hasHold() {
    return !account.heldPages().isEmpty();
  }

  @Override
  public Map<String, Long> capturesOf(String holdRef) {
    // A capture's own reference is that of its hold with a suffix.
    return account.payments.stream()
        .filter(payment -> payment.ref().startsWith(holdRef))
        .collect(Collectors.toMap(GenericAccount.Payment::ref, GenericAccount.Payment::amount));
  }

  @Override
  public String refund(String paymentRef, long amountMinor, String orderId) {
    return account.refundByStaff(paymentRef, amountMinor, orderId).id();
  }

  @Override
  public void endRefund(String refundRef, boolean succeeds) {
    account.endRefund(account.refunds.get(refundRef), succeeds);
  }

  @Override
  public List<LedgerRefund> refunds() {
    return account.refunds.values().stream()
        .map(
            refund ->
                new LedgerRefund(
                    refund.id(),
                    refund.paymentRef(),
                    refund.amount(),
                    refund.refundId(),
                    refund.status().equals("pending")))
        .toList();
  }

  @Override
  public String openDispute(String paymentRef, long amountMinor, String orderId) {
    String ref = "dispute-" + disputes.size();
    disputes.put(ref, new GenericAccount.Dispute(ref, paymentRef, amountMinor, orderId));
    account.emitDispute("payment.disputed", disputes.get(ref));
    return ref;
  }

  @Override
  public void closeDispute(String disputeRef, long lostMinor) {
    GenericAccount.Dispute opened = disputes.get(disputeRef);
    if (lostMinor == 0) {
      account.emitDispute("payment.dispute-won", opened);
    } else {
      account.emitDispute(
          "payment.dispute-lost",
          new GenericAccount.Dispute(disputeRef, opened.paymentRef(), lostMinor, opened.order()));
    }
  }

  @Override
  public void completePendingCaptures() {
    account.completePendingCaptures();
  }

  @Override
  public void injectFaults(Function<String, Fault> faultOfCall) {
    account.injectFaults(() -> faultOfCall.apply(account.calls.get(account.calls.size() - 1)));
  }

  @Override
  public List<Webhook> takeWebhooks() {
    return account.takeWebhooks().stream().map(this::webhookOf).toList();
  }

  private Webhook webhookOf(GenericAccount.Event event) {
    String type = event.body().getString("type");
    JsonObject data = event.body().getJsonObject("data");
    LocalDate day =
        state
            .truth
            .find(data.getString("providerRef"))
            .filter(any -> type.equals("payment.settled"))
            .map(state::dayOf)
            .orElse(null);
    GenericAccount.Event dated =
        new GenericAccount.Event(event.id(), HistoryState.dated(event.body(), day));
    return new Webhook(type + " " + data, () -> state.shop.deliver(state.providerName(), dated));
  }
}
