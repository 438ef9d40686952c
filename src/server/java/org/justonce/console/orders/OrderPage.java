package org.justonce.console.orders;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Optional;
import org.justonce.admin.MarkOrderPaid;
import org.justonce.admin.approval.ApprovalStore;
import org.justonce.business.TenantScope;
import org.justonce.console.page.Amounts;
import org.justonce.console.page.ConsolePage;
import org.justonce.console.page.DetailPage;
import org.justonce.console.page.FormFields;
import org.justonce.order.HistoryView;
import org.justonce.order.OrderStatus;
import org.justonce.order.OrderView;
import org.justonce.order.PaymentResult;
import org.justonce.order.api.HistoryPageRequest;
import org.justonce.order.query.OrderQueries;
import org.justonce.order.query.PaymentQueries;
import org.justonce.payment.AmountRule;
import org.justonce.payment.PaymentProblem;
import org.justonce.payment.receipt.Payment;
import org.justonce.payment.receipt.PaymentView;
import org.justonce.platform.ProblemException;

/** The console page of an order, with its payments, its history and a form to mark it as paid. */
@Named("order")
@RequestScoped
public class OrderPage extends DetailPage {

  private static final int PAGE_SIZE = 25;

  @Inject private OrderQueries orders;
  @Inject private PaymentQueries paymentQueries;
  @Inject private MoneyForms moneyForms;
  @Inject private ApprovalStore approvals;

  private String historyCursor;
  private Optional<OrderView> loadedOrder = Optional.empty();
  private List<PaymentView> payments = List.of();
  private List<HistoryView> history = List.of();

  private String provider;
  private String providerRef;
  private String amount;
  private String currency;

  /** Loads the order and a page of its history, and prefills the form with the amount due. */
  @Override
  public void load() {
    loadedOrder = Optional.ofNullable(id).flatMap(key -> orders.find(TenantScope.ALL, key));
    if (loadedOrder.isPresent()) {
      if (!ConsolePage.isPostback()) {
        currency = currencyOfOrder();
        long openMinor = getOutstandingMinor();
        amount =
            Amounts.formatNumber(
                openMinor > 0 ? openMinor : getOrder().writtenOffMinor(), currency);
      }
      payments = paymentQueries.ofOrder(id, PAGE_SIZE + 1);
      history =
          ConsolePage.searchOrShowError(
              () ->
                  orders
                      .history(
                          TenantScope.ALL,
                          id,
                          HistoryPageRequest.read(null, historyCursor).after(),
                          PAGE_SIZE + 1)
                      .orElse(List.of()),
              List.of());
    }
  }

  /** Returns the order, or null if it does not exist. */
  public OrderView getOrder() {
    return loadedOrder.orElse(null);
  }

  /** Returns what is due of an unpaid order, or what a paid order is owed. */
  public long getOutstandingMinor() {
    return loadedOrder.map(isPaid() ? OrderView::owedMinor : OrderView::dueMinor).orElse(0L);
  }

  public String getTenant() {
    return loadedOrder.map(OrderView::tenant).orElse(null);
  }

  /** Returns the order's currency, or null if the order does not exist. */
  String currencyOfOrder() {
    return loadedOrder.map(OrderView::currency).orElse(null);
  }

  /** Returns the earliest payments that refer to the order, even any that it rejected. */
  public List<PaymentView> getPayments() {
    return payments.stream().limit(PAGE_SIZE).toList();
  }

  public boolean isMorePayments() {
    return payments.size() > PAGE_SIZE;
  }

  /** The cursor of the next page of the history; null on the last. */
  public String getNext() {
    return history.size() > PAGE_SIZE
        ? HistoryPageRequest.cursor(history.get(PAGE_SIZE - 1))
        : null;
  }

  /** Returns the current page of the history, merged with the approvals decided in that period. */
  public List<Timeline.Entry> getHistory() {
    List<Timeline.Entry> entries =
        historyPage().stream().map(view -> Timeline.entry(view, getOrder().status())).toList();
    return entries.isEmpty()
        ? entries
        : Timeline.mergeWithApprovals(entries, PAGE_SIZE, approvals.findByOrder(getOrder().id()));
  }

  List<HistoryView> historyPage() {
    return history;
  }

  /** Returns an unapplied payment that was meant for this order, or null. */
  public PaymentView getUnappliedPayment() {
    return payments.stream()
        .filter(payment -> payment.status() == Payment.Status.UNAPPLIED)
        .findFirst()
        .orElse(null);
  }

  public boolean isAwaitingPayment() {
    return hasStatus(OrderStatus.INVENTORY_RESERVED);
  }

  public boolean isPaid() {
    return hasStatus(OrderStatus.PAID);
  }

  /** An uncollectable order is cancelled, but keeps its payments. */
  public boolean isRefundable() {
    return isPaid() || (hasStatus(OrderStatus.CANCELLED) && getOrder().paidMinor() > 0);
  }

  private boolean hasStatus(OrderStatus status) {
    return loadedOrder.filter(order -> order.status() == status).isPresent();
  }

  /**
   * Records the payment entered in the form. A repeated submission has no effect, because provider
   * and reference identify the payment.
   */
  public String markPaid() {
    try {
      MarkOrderPaid command =
          formFields()
              .read(document -> MarkOrderPaid.read(document, id, ConsolePage.operatorName()));
      return moneyForms.submitOrThrow(commands -> commands.markPaid(command), this::showResult);
    } catch (ProblemException e) {
      if (e.problem().type() != PaymentProblem.AMOUNT_MISMATCH) {
        return MoneyForms.showRejection(e, RecordForms.LABELS);
      }
      return ConsolePage.showErrorHere(
          "The payment does not match what is due. "
              + ConsolePage.rejectionMessage(e.problem().detail()));
    }
  }

  private String showResult(PaymentResult result) {
    ConsolePage.showSuccess(
        switch (result) {
          case PaymentResult.Applied applied -> paymentMessage(applied.order().orElseThrow());
          case PaymentResult.AlreadyPaid _ ->
              "This payment had already paid the order. Nothing was changed.";
          case PaymentResult.Refused refused -> throw MoneyForms.rejection(refused);
        });
    return "/admin/order.xhtml?faces-redirect=true&id=" + id;
  }

  static String paymentMessage(OrderView order) {
    if (order.status() == OrderStatus.CANCELLED) {
      return "The payment reverses the write-off. The order stays cancelled.";
    }
    return paymentMessage(Math.max(order.dueMinor(), order.owedMinor()), order.currency());
  }

  static String paymentMessage(long dueMinor, String currency) {
    return dueMinor == 0
        ? "The order is paid."
        : "Partial payment recorded. %s is still due."
            .formatted(Amounts.format(dueMinor, currency));
  }

  private FormFields formFields() {
    AmountRule rule = FormFields.submittedRule("paymentRule");
    return new FormFields()
        .with("provider", provider)
        .with("providerRef", providerRef)
        .withAmount("amountMinor", amount, currency)
        .with("currency", currency)
        .with("valueDate", FormFields.submitted("valueDate"))
        .with("acceptDifference", rule == AmountRule.ACCEPT_DIFFERENCE)
        .with("partPayment", rule == AmountRule.PART_PAYMENT)
        .with("reason", getReason());
  }

  public String getAfter() {
    return historyCursor;
  }

  public void setAfter(String historyCursor) {
    this.historyCursor = historyCursor;
  }

  public String getProvider() {
    return provider;
  }

  public void setProvider(String provider) {
    this.provider = provider;
  }

  public String getProviderRef() {
    return providerRef;
  }

  public void setProviderRef(String providerRef) {
    this.providerRef = providerRef;
  }

  public String getAmount() {
    return amount;
  }

  public void setAmount(String amount) {
    this.amount = amount;
  }

  public String getCurrency() {
    return currency;
  }

  public void setCurrency(String currency) {
    this.currency = currency;
  }
}
