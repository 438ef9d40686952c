package org.justonce.console.orders;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.function.ObjLongConsumer;
import java.util.stream.Stream;
import org.justonce.business.TenantScope;
import org.justonce.console.page.Amounts;
import org.justonce.console.page.ConsolePage;
import org.justonce.console.page.FormFields;
import org.justonce.console.page.PageParameters;
import org.justonce.console.page.PageUrls;
import org.justonce.console.page.ReasonForm;
import org.justonce.order.OrderView;
import org.justonce.order.query.OrderQueries;
import org.justonce.platform.ProblemException;
import org.justonce.refund.Refund;
import org.justonce.refund.RefundOrder;
import org.justonce.refund.RefundResult;
import org.justonce.refund.RefundView;
import org.justonce.refund.request.RefundService;

/** The section of the order page that lists refunds and requests a new one. */
@Named("refundForm")
@RequestScoped
public class RefundForm extends ReasonForm {

  /** The field with a product's returned quantity is named by this prefix and the SKU. */
  private static final String RETURNED_PREFIX = "returned:";

  @Inject private MoneyForms moneyForms;
  @Inject private OrderQueries orders;
  @Inject private RefundService refunds;
  @Inject private OrderPage orderPage;

  @Inject private PageUrls urls;

  private List<RefundView> requestedRefunds;
  private Long refundableMinor;
  private String amount;

  /** Identifies the rendered form, so that repeated submissions request only one refund. */
  private String reference = "console-" + UUID.randomUUID();

  /** Returns the order's refunds that were requested through Justonce, oldest first. */
  public List<RefundView> getItems() {
    if (requestedRefunds == null && orderPage.getOrder() != null) {
      requestedRefunds =
          refunds.ofOrder(TenantScope.ALL, orderPage.getId()).orElse(List.of()).stream()
              .map(Refund::view)
              .toList();
    }
    return requestedRefunds == null ? List.of() : requestedRefunds;
  }

  /** Returns the refundable amount in minor units, or null until a paid order is loaded. */
  public Long getRefundableMinor() {
    if (refundableMinor == null && orderPage.isRefundable()) {
      refundableMinor = orders.refundableMinor(orderPage.getOrder().id());
    }
    return refundableMinor;
  }

  /** Says why less than was paid can be refunded; empty if all of it can. */
  public String getLimitReason() {
    OrderView order = orderPage.getOrder();
    if (getRefundableMinor() == null || refundableMinor >= order.paidMinor()) {
      return order != null && order.paidMinor() == 0 ? "No money was received for this order." : "";
    }
    StringJoiner reasons = new StringJoiner(", and ", "", ".");
    reasons.setEmptyValue("The page of its payment says what is left of it at the provider.");
    ObjLongConsumer<String> addIfPositive =
        (predicate, minor) -> {
          if (minor > 0) {
            reasons.add(Amounts.format(minor, order.currency()) + predicate);
          }
        };
    addIfPositive.accept(" was refunded already", order.refundedMinor());
    addIfPositive.accept(" is being refunded", orders.pendingRefundMinor(order.id()));
    addIfPositive.accept(" was taken back in a dispute", order.disputedMinor());
    return reasons.toString();
  }

  public String requestRefund(String orderId) {
    if (orderPage.getOrder() == null) {
      return ConsolePage.showErrorHere("This order does not exist. Nothing was changed.");
    }
    List<String> returnedSkus = returnedSkus();
    try {
      RefundOrder command =
          new FormFields()
              .withAmount("amountMinor", amount, orderPage.currencyOfOrder())
              .with("reason", getReason())
              .with("paymentId", getPaymentId())
              .with("reference", reference)
              .withObjects("returnLines", returnedSkus.stream().map(this::returnLine).toList())
              .read(RefundOrder::read);
      if (command.reason() == null) {
        return ConsolePage.showErrorHere("Give a reason. Nothing was changed.");
      }
      return moneyForms.submitOrThrow(
          commands -> commands.refund(orderId, command), result -> showResult(result, command));
    } catch (ProblemException e) {
      return MoneyForms.showRejection(e, labels(returnedSkus));
    }
  }

  private String showResult(RefundResult result, RefundOrder command) {
    ConsolePage.showSuccess(
        switch (result) {
          case RefundResult.Accepted _ ->
              command.amountMinor() == 0
                  ? "The items are back in stock."
                  : "Refund of %s requested."
                      .formatted(
                          Amounts.format(command.amountMinor(), orderPage.currencyOfOrder()));
          case RefundResult.Repeated _ -> "This refund was already requested. Nothing was changed.";
          case RefundResult.Refused refused -> throw MoneyForms.rejection(refused);
        });
    return "/admin/order.xhtml?faces-redirect=true&id=" + orderPage.getOrder().id();
  }

  /** Maps the command's field names to the form's labels, for error messages. */
  private static Map<String, String> labels(List<String> returnedSkus) {
    Map<String, String> labels = new HashMap<>();
    labels.put("amountMinor", "Amount");
    labels.put("returnLines", "Returned units");
    for (int i = 0; i < returnedSkus.size(); i++) {
      String label = "Returned units of " + returnedSkus.get(i);
      labels.put("returnLines[" + i + "].sku", label);
      labels.put("returnLines[" + i + "].quantity", label);
    }
    return labels;
  }

  /** Returns the id of the payment selected for the refund, or null for any payment. */
  public String getPaymentId() {
    return PageParameters.text("ofPayment");
  }

  /** Returns the quantity entered as returned for a SKU, or null before the form is submitted. */
  public String returnedQuantity(String sku) {
    return ConsolePage.request().getParameter(RETURNED_PREFIX + sku);
  }

  /** Returns the SKUs for which a returned quantity was entered. */
  private List<String> returnedSkus() {
    return ConsolePage.request().getParameterMap().keySet().stream()
        .filter(name -> name.startsWith(RETURNED_PREFIX))
        .map(name -> name.substring(RETURNED_PREFIX.length()))
        .filter(sku -> !returnedQuantity(sku).strip().matches("0?"))
        .sorted()
        .toList();
  }

  private FormFields returnLine(String sku) {
    return new FormFields().with("sku", sku).withNumber("quantity", returnedQuantity(sku).strip());
  }

  /** Returns the submitted amount or, by default, the full refundable amount. */
  public String getAmount() {
    return urls.isFormSubmitted("refund") || orderPage.getOrder() == null
        ? amount
        : Amounts.formatNumber(getRefundableMinor(), orderPage.currencyOfOrder());
  }

  public void setAmount(String amount) {
    this.amount = amount;
  }

  public String getReference() {
    return reference;
  }

  public void setReference(String reference) {
    this.reference = reference;
  }

  public List<OrderView.Line> getReturnableLines() {
    return Stream.ofNullable(orderPage.getOrder())
        .flatMap(view -> view.lines().stream())
        .filter(item -> item.sku() != null && item.unreturnedQuantity() > 0)
        .toList();
  }
}
