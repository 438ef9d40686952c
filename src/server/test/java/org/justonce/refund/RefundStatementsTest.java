package org.justonce.refund;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.order.MoneyFixture;
import org.justonce.payment.reversal.PaymentReversalFact.Change;
import org.justonce.payment.reversal.RefundStatus;
import org.justonce.refund.booking.RefundOutcomeService;

/** Bounds the work of each transaction in the refund of a split payment. */
class RefundStatementsTest extends MoneyFixture {

  private record Cost(long receiptLoads, long bookings, int statements) {}

  @ParameterizedTest
  @ValueSource(ints = {2, 20})
  void eachTransactionLoadsAndBooksTheReceiptAtMostOnce(int shares) {
    String order =
        splitTransfer(shares * 100L + 20, LongStream.generate(() -> 100).limit(shares).toArray())
            .get(0);
    RefundOutcomeService outcomes = shop.services.refundOutcomes;

    Cost ofRequest = costOf(() -> tryRefund(order, 30));
    String id = shop.services.queryStrings("SELECT id FROM refund").get(0);
    Cost ofLookup = costOf(() -> outcomes.findPending(id));
    RefundRequest request = outcomes.findPending(id).orElseThrow();
    Cost ofRestoreCheck = costOf(() -> outcomes.mayDuplicateLostRefund(request));
    Cost ofAttempt = costOf(() -> outcomes.tryBeginAttempt(id));
    Cost ofResponse = costOf(() -> outcomes.recordResponse(request, "re", RefundStatus.DONE, null));
    Cost ofWebhook = costOf(() -> report(Change.REFUNDED, "re", order, 30));
    Cost ofFailure = costOf(() -> report(Change.REFUND_FAILED, "re", order, 30));

    assertThat(shop.services.eventTypes(order)).endsWith("order.refunded", "order.refund-failed");
    List<Cost> costs =
        List.of(ofRequest, ofLookup, ofRestoreCheck, ofAttempt, ofResponse, ofWebhook, ofFailure);
    assertThat(costs).map(Cost::receiptLoads).containsExactly(1L, 0L, 1L, 1L, 1L, 1L, 1L);
    assertThat(costs).map(Cost::bookings).containsExactly(0L, 0L, 0L, 0L, 1L, 0L, 1L);
    // Each order of the receipt is locked by a statement of its own.
    assertThat(costs)
        .allSatisfy(cost -> assertThat(cost.statements()).isLessThanOrEqualTo(36 + shares));
  }

  /** A load reads the receipt's pending refunds once, and a booking its journal entries. */
  private Cost costOf(Runnable transaction) {
    statements.clear();
    transaction.run();
    return new Cost(
        countOf("FROM pending_refund t"),
        countOf("FROM journal_entry WHERE source_id IN"),
        statements.size());
  }

  private long countOf(String fragment) {
    return statements.stream().filter(sql -> sql.contains(fragment)).count();
  }
}
