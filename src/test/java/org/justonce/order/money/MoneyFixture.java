package org.justonce.order.money;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.justonce.application.TenantScope;
import org.justonce.order.PaymentResult;
import org.justonce.order.TestedOrders;
import org.justonce.order.plan.Correction;
import org.justonce.order.plan.CorrectionResult;
import org.justonce.order.receipt.Receipt;
import org.justonce.order.value.AmountRule;
import org.justonce.order.value.Arrival;
import org.justonce.order.value.Decision;
import org.justonce.order.value.PaymentFact;
import org.justonce.order.value.PaymentReversalFact;
import org.justonce.order.value.PaymentReversalFact.Change;
import org.justonce.order.value.PaymentReversalResult;
import org.justonce.order.value.PaymentShare;
import org.justonce.platform.Migrated;
import org.justonce.platform.OnEachDatabase;
import org.justonce.platform.VirtualClock;
import org.justonce.provider.generic.GenericAccount;
import org.justonce.provider.reconcile.TestedShop;

/** The base of tests about invoices and a bank that sends webhooks. Amounts are in euro cents. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@OnEachDatabase
abstract class MoneyFixture {

  static final String BANK = "bank";
  static final Decision DECISION = new Decision("ann", "by the statement");

  TestedShop shop;
  GenericAccount bank;

  /** The number of statements that were prepared so far. */
  final AtomicInteger statements = new AtomicInteger();

  @OnEachDatabase.BeforeDatabase
  void createShop(@Migrated DataSource database) {
    shop = new TestedShop(VirtualClock.counting(database, statements));
  }

  @OnEachDatabase.AfterDatabase
  void closeShop() {
    shop.close();
  }

  @BeforeEach
  void reset() {
    shop.reset(List.of(BANK));
    bank = shop.genericAccounts.get(BANK);
  }

  String invoice(long total) {
    return invoice(total, false);
  }

  String invoice(long total, boolean takesParts) {
    return shop.services.placeOrder(
        TestedOrders.TENANT,
        "{'currency':'EUR','partialPayments':%b,'lines':[{'name':'Advice','quantity':1,'unitPriceMinor':%d}]}"
            .formatted(takesParts, total));
  }

  /** Has the bank report a payment, and returns the id of the payment with that reference. */
  String transfer(String reference, String order, long amount) {
    bank.receivePayment(new GenericAccount.Payment(reference, order, amount));
    shop.deliverWebhooks();
    return paymentId(reference);
  }

  /** Has the shop report a payment. */
  PaymentResult claim(String reference, String order, long amount) {
    return shop.services.orders.markPaid(
        TenantScope.ALL, new PaymentFact(BANK, reference, order, amount, "EUR"), Arrival.byApi());
  }

  String paymentId(String reference) {
    return shop.services
        .queryStrings("SELECT id FROM payment WHERE provider_ref = ?", reference)
        .get(0);
  }

  /** Splits the transfer "tx" among new invoices with these totals, and returns their ids. */
  List<String> splitTransfer(long amount, long... totals) {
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
  PaymentReversalResult report(Change change, String reference, String order, long amount) {
    PaymentReversalFact fact =
        new PaymentReversalFact(
            change, new PaymentFact(BANK, "tx", order, amount, "EUR"), reference, null);
    return shop.services.transactions.commit(
        () -> shop.services.reversals.record(fact, Arrival.byNobody()));
  }

  Receipt receipt() {
    return shop.services.paymentQueries.receiptOf(paymentId("tx")).orElseThrow();
  }

  /** The order's status and its amounts above 0, such as "PAID paid 100 refunded 20". */
  String books(String order) {
    JsonObject json = shop.services.orderJson(order);
    return json.getString("status").replace("INVENTORY_RESERVED", "OPEN")
        + Stream.of("paid", "due", "refunded", "disputed", "owed", "writtenOff")
            .filter(name -> json.getInt(name + "Minor") != 0)
            .map(name -> " " + name + " " + json.getInt(name + "Minor"))
            .collect(Collectors.joining());
  }

  List<String> waitingAmounts() {
    return shop.services.queryStrings(
        "SELECT amount_minor FROM payment WHERE status = 'UNAPPLIED'");
  }

  /** Returns "done", "repeated" or the problem's code. */
  String correct(Correction correction) {
    CorrectionResult result = shop.services.ungated.correct(correction, DECISION);
    return result instanceof CorrectionResult.Refused refused
        ? refused.refusal().problem().code()
        : ((CorrectionResult.Corrected) result).isRepeat() ? "repeated" : "done";
  }

  boolean tryApply(String payment, String order, AmountRule rule) {
    return shop.services.transactions.commit(
            () ->
                shop.services
                    .resolutions
                    .planApplying(payment, order, null, rule, DECISION)
                    .execute())
        instanceof ResolutionResult.Resolved;
  }

  boolean tryRefund(String order, long amount) {
    return shop.refund(order, amount, null, null) instanceof RefundResult.Accepted;
  }

  void sendRefunds() {
    shop.advanceTime(1, Duration.ofSeconds(5));
  }
}
