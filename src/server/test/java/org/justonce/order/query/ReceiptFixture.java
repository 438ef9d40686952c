package org.justonce.order.query;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.justonce.accounting.report.ReconciliationReport;
import org.justonce.business.TenantScope;
import org.justonce.correction.PaymentShare;
import org.justonce.fixture.Migrated;
import org.justonce.fixture.OnEachDatabase;
import org.justonce.order.TestedOrders;
import org.justonce.payment.AmountRule;
import org.justonce.payment.Arrival;
import org.justonce.payment.Decision;
import org.justonce.payment.PaymentFact;
import org.justonce.platform.Database;
import org.justonce.provider.generic.GenericAccount;
import org.justonce.provider.reconcile.TestedShop;
import org.justonce.security.ApiClient;
import org.justonce.security.Roles;
import org.justonce.security.TestedCaller;
import org.justonce.sql.Identifiers;

/** Two invoices of different tenants, of 100 and 50 cents, and the money that pays them. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@OnEachDatabase
abstract class ReceiptFixture {

  static final Decision DECISION = new Decision("ann", "by the statement");

  private static final String INVOICE =
      "{'currency':'EUR','lines':[{'name':'Advice','quantity':1,'unitPriceMinor':%d}]}";

  private TestedShop shop;
  TestedOrders services;
  Database database;
  ReconciliationReport report;
  String acmeOrder;
  String globexOrder;

  @OnEachDatabase.BeforeDatabase
  void createShop(@Migrated DataSource dataSource) {
    shop = new TestedShop(dataSource);
    services = shop.services;
    database = services.transactions.database;
    report = new ReconciliationReport(services.transactions.entityManager);
  }

  @OnEachDatabase.AfterDatabase
  void closeShop() {
    shop.close();
  }

  @BeforeEach
  void placeInvoices() {
    shop.reset(List.of("plain"));
    acmeOrder = services.placeOrder("acme", INVOICE.formatted(100));
    globexOrder = services.placeOrder("globex", INVOICE.formatted(50));
  }

  /** Delivers the provider's webhook about the transfer {@code tx}. */
  void deliver(String type, String orderId, long amountMinor) {
    deliver("tx", type, orderId, amountMinor);
  }

  void deliver(String providerRef, String type, String orderId, long amountMinor) {
    String id = Identifiers.next();
    String body =
        """
        {'type':'payment.%s','data':{'providerRef':'%s','refundRef':'%s','disputeRef':'dp','orderId':'%s',
        'amountMinor':%d,'currency':'EUR','payer':'Erika'}}"""
            .formatted(type, providerRef, id, orderId, amountMinor);
    shop.deliver("plain", new GenericAccount.Event(id, TestedOrders.json(body)));
  }

  /** Receives the transfer, and splits it between the invoices. Any excess stays unapplied. */
  void splitTransferOf(long amountMinor) {
    splitTransferOf(amountMinor, "unknown");
  }

  void splitTransferOf(long amountMinor, String namedOrder) {
    deliver("settled", namedOrder, amountMinor);
    services.ungated.split(
        paymentWith("provider_ref", "tx"),
        List.of(
            new PaymentShare(acmeOrder, 100, AmountRule.MUST_FIT),
            new PaymentShare(globexOrder, 50, AmountRule.MUST_FIT)),
        DECISION);
  }

  /** Pays the invoice of 100 on its shop's word. */
  void claim(String provider, String reference) {
    services.orders.markPaid(
        TenantScope.ALL,
        new PaymentFact(provider, reference, acmeOrder, 100, "EUR"),
        Arrival.byApi());
  }

  String paymentWith(String column, String value) {
    return services.queryStrings("SELECT id FROM payment WHERE " + column + " = ?", value).get(0);
  }

  /** Runs the work in a transaction, as an operator of all tenants. */
  <T> T asOperator(Supplier<T> work) {
    return TestedCaller.runAs(
        new ApiClient("ann", null, Set.of(Roles.OPS), "ann", "test"),
        () -> services.transactions.commit(work));
  }

  /** Runs the work in a transaction, as an operator who is bound to the tenant. */
  <T> T asOperatorOf(String tenant, Supplier<T> work) {
    return TestedCaller.runAs(
        new ApiClient("bob", tenant, Set.of(Roles.FINANCE), "bob", "test"),
        () -> services.transactions.commit(work));
  }

  void assertSumsAgree() {
    assertThat(asOperator(report::checkAllTime))
        .isNotEmpty()
        .allMatch(check -> check.difference().signum() == 0);
  }
}
