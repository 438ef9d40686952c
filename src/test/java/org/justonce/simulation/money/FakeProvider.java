package org.justonce.simulation.money;

import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.justonce.stripe.StripeApi.Fault;

/** What customers, staff and banks do at a payment provider, and what its ledger then says. */
interface FakeProvider {
  /**
   * A refund in the ledger. {@code refundId} is the id that Justonce sent; null if staff made it.
   */
  record LedgerRefund(
      String ref, String paymentRef, long amountMinor, String refundId, boolean isPending) {}

  record Webhook(String description, Runnable delivery) {}

  /** Receives money without a payment page, and returns its reference. The order may be null. */
  String receive(long amountMinor, String orderId);

  /** Places a hold on a payment page, and returns its reference. */
  String authorize(String pageId);

  boolean hasHold();

  /** The amounts that were captured of a hold, by their references. */
  Map<String, Long> capturesOf(String holdRef);

  /** Refunds in the dashboard, and returns the refund's reference. */
  String refund(String paymentRef, long amountMinor, String orderId);

  void endRefund(String refundRef, boolean succeeds);

  List<LedgerRefund> refunds();

  /** Opens a dispute, and returns its reference. */
  String openDispute(String paymentRef, long amountMinor, String orderId);

  /** Decides a dispute, which is won if nothing is lost. */
  void closeDispute(String disputeRef, long lostMinor);

  void completePendingCaptures();

  /** Sets the fault of each call, which is given as its method and path. */
  void injectFaults(Function<String, Fault> faultOfCall);

  /** Returns the webhooks since the last call, without delivering them. */
  List<Webhook> takeWebhooks();
}
