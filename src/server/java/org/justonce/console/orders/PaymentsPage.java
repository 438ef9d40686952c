package org.justonce.console.orders;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.justonce.business.BusinessTime;
import org.justonce.console.page.Amounts;
import org.justonce.console.page.Labels;
import org.justonce.console.page.ListPage;
import org.justonce.console.page.OrderNames;
import org.justonce.console.page.PageParameters;
import org.justonce.node.paging.TimeRange;
import org.justonce.order.query.OrderList;
import org.justonce.order.query.PaymentList;
import org.justonce.payment.receipt.Payment;
import org.justonce.payment.receipt.PaymentView;
import org.justonce.security.CurrentCaller;

/** The console's list of payments. An unapplied payment is money that pays no order. */
@Named("payments")
@RequestScoped
public class PaymentsPage extends ListPage<PaymentView> {

  @Inject private PaymentList payments;
  @Inject private OrderNames orderNames;

  /** The filter for payments of other applications that share the provider account. */
  public enum Owner {
    OTHER_APPLICATION
  }

  @Override
  protected List<PaymentView> readRows(String after, int limit) {
    Payment.Status status = PageParameters.enumValue("status", Payment.Status.class);
    String provider = PageParameters.text("provider");
    String providerRef = PageParameters.text("providerRef");
    String order = PageParameters.text("order");
    BigDecimal amount = PageParameters.amount("amount");
    boolean isOtherApplication = PageParameters.enumValue("owner", Owner.class) != null;
    boolean matchesFewRows =
        providerRef != null
            || order != null
            || (status == Payment.Status.UNAPPLIED && !isOtherApplication);
    boolean listsResolvedOfOneTenant =
        !CurrentCaller.scope().isAll()
            && (status == Payment.Status.REFUNDED || status == Payment.Status.DISMISSED);
    boolean isIndexed =
        provider == null
            && amount == null
            && !isOtherApplication
            && PageParameters.sort().isByTime();
    TimeRange receivedRange =
        PageParameters.timeRange(
            "received", !matchesFewRows && (!isIndexed || listsResolvedOfOneTenant));
    return payments.page(
        new PaymentList.Filter(
            status, provider, providerRef, order, amount, receivedRange, isOtherApplication),
        PageParameters.paging(after, limit));
  }

  @Override
  protected String cursor(PaymentView row) {
    return PageParameters.sort().cursor(row);
  }

  @Override
  protected Optional<Function<PaymentView, String>> orderIdExtractor() {
    return Optional.of(PaymentView::order);
  }

  @Override
  protected List<FileColumn<PaymentView>> exportColumns() {
    return List.of(
        new FileColumn<>(BusinessTime.withZoneName("Received"), PaymentView::at),
        new FileColumn<>("Payment", PaymentView::id),
        new FileColumn<>("Provider", PaymentView::provider),
        new FileColumn<>("Reference", PaymentView::storedRef),
        new FileColumn<>("Order", PaymentView::order),
        new FileColumn<>("Status", row -> new Labels().of(row.status())),
        new FileColumn<>("Currency", PaymentView::currency),
        new FileColumn<>("Amount", row -> Amounts.decimal(row.amountMinor(), row.currency())));
  }

  @Override
  protected List<FileColumn<PaymentView>> appendedColumns(List<PaymentView> rows) {
    return List.of(new FileColumn<>("Outcome", row -> new Labels().of(stateOf(row))));
  }

  /**
   * Returns the code of the state that the console shows, which tells more than the API's status.
   */
  public String stateOf(PaymentView payment) {
    return switch (payment.status()) {
      case DISMISSED -> payments.dismissalOf(payment.id()).name();
      case UNAPPLIED ->
          Payment.OTHER_APPLICATION.equals(payment.reason()) ? "NOT_OURS" : "UNAPPLIED";
      default -> payment.status().name();
    };
  }

  /** Says why the payment was not applied on arrival, as part of a sentence; else a dash. */
  public String reasonOf(PaymentView payment) {
    if ("order-not-found".equals(payment.reason()) && payment.claimedOrderId() == null) {
      return "it names no order";
    }
    return payment.reason() == null
        ? "–"
        : Timeline.describeReason(
            payment.reason(),
            orderNames.find(payment.claimedOrderId()).map(OrderList.Row::status).orElse(null));
  }

  public Payment.Status[] getStatuses() {
    return Payment.Status.values();
  }

  public Owner[] getOwners() {
    return Owner.values();
  }
}
