package org.justonce.console.orders;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.justonce.admin.approval.DualControl;
import org.justonce.admin.approval.Guarded;
import org.justonce.application.TenantScope;
import org.justonce.console.page.Address;
import org.justonce.console.page.Amounts;
import org.justonce.console.page.Asked;
import org.justonce.console.page.ConsolePage;
import org.justonce.console.page.FormMembers;
import org.justonce.order.Refund;
import org.justonce.order.RefundResult;
import org.justonce.order.RefundService;
import org.justonce.order.value.AskRefund;
import org.justonce.order.value.PlaceOrder;
import org.justonce.order.value.RefundView;
import org.justonce.platform.ProblemException;

/** The refunds on the page of an order, and the form that asks for one more. */
@Named("refundForm")
@RequestScoped
public class RefundForm {

  /** In front of a sku, in the name of the field with the pieces that came back. */
  private static final String RETURNED = "returned:";

  @Inject private DualControl money;
  @Inject private RefundService refunds;
  @Inject private OrderPage order;

  @Inject private OrderSummary summary;
  @Inject private Address address;

  private List<RefundView> requested;
  private String amount;
  private String reason;

  /** Tells one form from another, so that each asks for one refund, however often it is sent. */
  private String reference = "console-" + UUID.randomUUID();

  /** Those of the order that were requested here, the first ones first. */
  public List<RefundView> getItems() {
    if (requested == null && order.isPaid()) {
      requested =
          refunds.ofOrder(TenantScope.ALL, order.getId()).orElse(List.of()).stream()
              .map(Refund::view)
              .toList();
    }
    return requested == null ? List.of() : requested;
  }

  /** What can still be refunded, in minor units; null before the order is read. */
  public Long getLeftMinor() {
    return order.preview().map(DualControl.Preview::mostMinor).orElse(null);
  }

  /** As {@link #getLeftMinor}, as it would be typed. */
  public String getLeft() {
    return Amounts.writtenNumber(getLeftMinor(), order.currencyOfOrder());
  }

  /** Asks for the refund that was typed in. */
  public String ask(String orderId) {
    if (order.getOrder() == null) {
      ConsolePage.refusedHere("This order does not exist. Nothing was changed.");
      return null;
    }
    List<String> returned = returnedSkus();
    try {
      AskRefund command =
          new FormMembers()
              .withAmount("amountMinor", amount, order.currencyOfOrder())
              .with("reason", reason)
              .with("paymentId", getPayment())
              .with("reference", reference)
              .withObjects("returnLines", returned.stream().map(this::returnLine).toList())
              .read(AskRefund::read);
      if (command.reason() == null) {
        ConsolePage.refusedHere("Give a reason. Nothing was changed.");
        return null;
      }
      Guarded<RefundResult> guarded = money.refund(orderId, command, OrderPage.requestsApproval());
      if (guarded.waiting().isPresent()) {
        return ApprovalPage.leadTo(guarded.waiting().get());
      }
      RefundResult result = guarded.result().orElseThrow();
      if (result instanceof RefundResult.Refused refused) {
        ConsolePage.refusedHere(ConsolePage.words(refused.refusal()));
        return null;
      }
      ConsolePage.done(
          result instanceof RefundResult.Asked
              ? command.amountMinor() == 0
                  ? "The items are back in stock."
                  : "Refund of %s requested."
                      .formatted(Amounts.written(command.amountMinor(), order.currencyOfOrder()))
              : "This refund was already requested. Nothing was changed.");
      return "/admin/order.xhtml?faces-redirect=true&id=" + orderId;
    } catch (ProblemException e) {
      ConsolePage.refusedHere(e, labels(returned));
      return null;
    }
  }

  /** Of the fields, by the names of the members. */
  private static Map<String, String> labels(List<String> returned) {
    Map<String, String> labels = new HashMap<>();
    labels.put("amountMinor", "Amount");
    labels.put("returnLines", "Returned units");
    for (int i = 0; i < returned.size(); i++) {
      String label = "Returned units of " + returned.get(i);
      labels.put("returnLines[" + i + "].sku", label);
      labels.put("returnLines[" + i + "].quantity", label);
    }
    return labels;
  }

  /** The id of the payment that was chosen; null for any. */
  public String getPayment() {
    return Asked.text("ofPayment");
  }

  /** What was typed in as the pieces of a sku that came back; null before. */
  public String returnedOf(String sku) {
    return ConsolePage.request().getParameter(RETURNED + sku);
  }

  /** Returns the SKUs for which a returned quantity was entered. */
  private List<String> returnedSkus() {
    return ConsolePage.request().getParameterMap().keySet().stream()
        .filter(name -> name.startsWith(RETURNED))
        .map(name -> name.substring(RETURNED.length()))
        .filter(sku -> !returnedOf(sku).strip().matches("0?"))
        .toList();
  }

  private FormMembers returnLine(String sku) {
    return new FormMembers().with("sku", sku).withNumber("quantity", returnedOf(sku).strip());
  }

  /** What was typed in, else all that is left. */
  public String getAmount() {
    return address.isSent("refund") || order.getOrder() == null ? amount : getLeft();
  }

  public void setAmount(String amount) {
    this.amount = amount;
  }

  public String getReason() {
    return reason;
  }

  public void setReason(String reason) {
    this.reason = reason;
  }

  public String getReference() {
    return reference;
  }

  public void setReference(String reference) {
    this.reference = reference;
  }

  /** How many units of a product have not been returned yet. */
  public int unitsLeft(OrderSummary.Item item) {
    return item.quantity()
        - getItems().stream()
            .flatMap(refund -> refund.returnLines().stream())
            .filter(line -> line.sku().equals(item.sku()))
            .mapToInt(PlaceOrder.Line::quantity)
            .sum();
  }

  /** The lines of products of which units can still be returned. */
  public List<OrderSummary.Item> getReturnable() {
    return summary.getItems().stream()
        .filter(item -> item.sku() != null && unitsLeft(item) > 0)
        .toList();
  }
}
