package org.justonce.order;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.justonce.business.TenantScope;
import org.justonce.correction.Correction;
import org.justonce.correction.CorrectionResult;
import org.justonce.correction.PaymentShare;
import org.justonce.correction.ResolutionResult;
import org.justonce.fixture.Migrated;
import org.justonce.fixture.OnEachDatabase;
import org.justonce.fixture.VirtualClock;
import org.justonce.order.plan.Plan;
import org.justonce.payment.AmountRule;
import org.justonce.payment.Arrival;
import org.justonce.payment.Decision;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.receipt.Receipt;
import org.justonce.payment.reversal.PaymentReversalFact;
import org.justonce.payment.reversal.PaymentReversalFact.Change;
import org.justonce.provider.generic.GenericAccount;
import org.justonce.provider.reconcile.TestedShop;
import org.justonce.refund.RefundRecord;
import org.justonce.refund.RefundResult;
import org.justonce.refund.booking.PaymentReversalResult;
import org.justonce.sql.Identifiers;

/** The base of tests about invoices and a bank that sends webhooks. Amounts are in euro cents. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@OnEachDatabase
public abstract class MoneyFixture {

  public static final String BANK = "bank";
  public static final Decision DECISION = new Decision("ann", "by the statement");

  public TestedShop shop;
  public GenericAccount bank;

  /** The statements that were prepared since the test began. */
  public final List<String> statements = Collections.synchronizedList(new ArrayList<>());

  @OnEachDatabase.BeforeDatabase
  protected void createShop(@Migrated DataSource database) {
    shop = new TestedShop(VirtualClock.recording(database, statements));
  }

  @OnEachDatabase.AfterDatabase
  protected void closeShop() {
    shop.close();
  }

  @BeforeEach
  protected void reset() {
    shop.reset(List.of(BANK));
    statements.clear();
    bank = shop.genericAccounts.get(BANK);
  }

  protected String invoice(long total) {
    return invoice(total, false);
  }

  protected String invoice(long total, boolean takesParts) {
    return shop.services.placeOrder(
        TestedOrders.TENANT,
        "{'currency':'EUR','partialPayments':%b,'lines':[{'name':'Advice','quantity':1,'unitPriceMinor':%d}]}"
            .formatted(takesParts, total));
  }

  /** Has the bank report a payment, and returns the id of the payment with that reference. */
  protected String transfer(String reference, String order, long amount) {
    bank.receivePayment(new GenericAccount.Payment(reference, order, amount));
    shop.deliverWebhooks();
    return paymentId(reference);
  }

  /** Has the shop report a payment. */
  protected PaymentResult recordByShop(String reference, String order, long amount) {
    return shop.services.orders.markPaid(
        TenantScope.ALL, new PaymentFact(BANK, reference, order, amount, "EUR"), Arrival.byApi());
  }

  protected String paymentId(String reference) {
    return shop.services
        .queryStrings("SELECT id FROM payment WHERE provider_ref = ?", reference)
        .get(0);
  }

  /** Splits the transfer "tx" among new invoices with these totals, and returns their ids. */
  protected List<String> splitTransfer(long amount, long... totals) {
    List<PaymentShare> shares =
        LongStream.of(totals)
            .mapToObj(total -> new PaymentShare(invoice(total), total, AmountRule.MUST_FIT))
            .toList();
    assertThat(shop.services.ungated.split(transfer("tx", "INV", amount), shares, DECISION))
        .isInstanceOf(ResolutionResult.Resolved.class);
    return shares.stream().map(PaymentShare::orderId).toList();
  }

  /**
   * Reports a refund or dispute of the transfer "tx", without our refund id. The order may be null.
   */
  protected PaymentReversalResult report(
      Change change, String reference, String order, long amount) {
    PaymentReversalFact fact =
        new PaymentReversalFact(
            change, new PaymentFact(BANK, "tx", order, amount, "EUR"), reference, null);
    return shop.services.transactions.commit(
        () -> shop.services.reversals.record(fact, Arrival.byNobody()));
  }

  protected Receipt receipt() {
    return shop.services.paymentQueries.receiptOf(paymentId("tx")).orElseThrow();
  }

  /** The order's status and its amounts above 0, such as "PAID paid 100 refunded 20". */
  protected String books(String order) {
    JsonObject json = shop.services.orderJson(order);
    return json.getString("status").replace("INVENTORY_RESERVED", "OPEN")
        + Stream.of("paid", "due", "refunded", "disputed", "owed", "writtenOff")
            .filter(name -> json.getInt(name + "Minor") != 0)
            .map(name -> " " + name + " " + json.getInt(name + "Minor"))
            .collect(Collectors.joining());
  }

  protected List<String> waitingAmounts() {
    return shop.services.queryStrings(
        "SELECT amount_minor FROM payment WHERE status = 'UNAPPLIED'");
  }

  /** Returns "done", "repeated" or the problem's code. */
  protected String correct(Correction correction) {
    CorrectionResult result = shop.services.ungated.correct(correction, DECISION);
    return result instanceof CorrectionResult.Refused refused
        ? refused.refusal().problem().code()
        : ((CorrectionResult.Corrected) result).isRepeat() ? "repeated" : "done";
  }

  /** Delivers a provider's webhook about euros. The further fields are JSON with single quotes. */
  protected void webhook(String provider, String type, Instant timestamp, String fields) {
    String time = timestamp == null ? "" : "'timestamp':'" + timestamp + "',";
    String body =
        "{'type':'payment.%s',%s'data':{'currency':'EUR',%s}}".formatted(type, time, fields);
    shop.deliver(provider, new GenericAccount.Event(Identifiers.next(), TestedOrders.json(body)));
  }

  /** Records a refund of a payment, and returns "done", "repeated" or the problem's code. */
  protected String recordRefund(
      String payment, String provider, String refundRef, Long amount, LocalDate day) {
    RefundRecord record =
        new RefundRecord(RefundRecord.Outcome.DONE, provider, refundRef, amount, day, false);
    return outcomeOf(() -> shop.services.recordedRefunds.planOfPayment(payment, record, DECISION));
  }

  protected String recordResult(String refundId, RefundRecord record) {
    return outcomeOf(() -> shop.services.recordedRefunds.planResult(refundId, record, DECISION));
  }

  protected String takeBack(String refundId) {
    return recordResult(refundId, new RefundRecord(RefundRecord.Outcome.TAKEN_BACK, null));
  }

  protected String outcomeOf(Supplier<Plan<RefundResult>> planner) {
    RefundResult result = shop.services.transactions.commit(() -> planner.get().execute());
    return result instanceof RefundResult.Refused refused
        ? refused.refusal().problem().code()
        : result instanceof RefundResult.Repeated ? "repeated" : "done";
  }

  /** The ids of the requested and recorded refunds, oldest first. */
  protected List<String> refundIds() {
    return shop.services.queryStrings("SELECT id FROM refund ORDER BY asked_at, id");
  }

  /** Records a payment at the bank without an order. The tenant is the operator's, or null. */
  protected ResolutionResult recordPayment(
      String reference, long amount, String tenant, LocalDate day) {
    PaymentFact fact = new PaymentFact(BANK, reference, null, amount, "EUR");
    Arrival arrival = Arrival.byOperator(DECISION).withValueDate(day);
    return shop.services.transactions.commit(
        () -> shop.services.recordedPayments.plan(fact, tenant, arrival).execute());
  }

  protected boolean tryApply(String payment, String order, AmountRule rule) {
    return shop.services.transactions.commit(
            () ->
                shop.services
                    .resolutions
                    .planApplying(payment, order, null, rule, DECISION)
                    .execute())
        instanceof ResolutionResult.Resolved;
  }

  protected boolean tryRefund(String order, long amount) {
    return shop.refund(order, amount, null, null) instanceof RefundResult.Accepted;
  }

  protected void sendRefunds() {
    shop.advanceTime(1, Duration.ofSeconds(5));
  }
}
