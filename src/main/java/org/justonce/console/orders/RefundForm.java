package org.justonce.console.orders;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.json.JsonObject;
import java.util.ArrayList;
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

  private List<JsonObject> requested;
  private String amount;
  private String reason;

  /** Tells one form from another, so that each asks for one refund, however often it is sent. */
  private String reference = "console-" + UUID.randomUUID();

  /** Those of the order that were requested here, the first ones first. */
  public List<JsonObject> getItems() {
    if (requested == null && order.isPaid()) {
      requested =
          refunds.ofOrder(TenantScope.ALL, order.getId()).orElse(List.of()).stream()
              .map(Refund::json)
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
    List<JsonObject> returned = returned();
    try {
      AskRefund command =
          new FormMembers()
              .withAmount("amountMinor", amount, order.currencyOfOrder())
              .with("reason", reason)
              .with("paymentId", getPayment())
              .with("reference", reference)
              .withObjects("returnLines", returned)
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
  private static Map<String, String> labels(List<JsonObject> returned) {
    Map<String, String> labels = new HashMap<>();
    labels.put("amountMinor", "Amount");
    labels.put("returnLines", "Returned units");
    for (int i = 0; i < returned.size(); i++) {
      String label = "Returned units of " + returned.get(i).getString("sku");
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

  private static List<JsonObject> returned() {
    List<JsonObject> lines = new ArrayList<>();
    ConsolePage.request()
        .getParameterMap()
        .forEach(
            (name, values) -> {
              String quantity = values[0].strip();
              if (name.startsWith(RETURNED) && !quantity.isEmpty() && !quantity.equals("0")) {
                lines.add(
                    new FormMembers()
                        .with("sku", name.substring(RETURNED.length()))
                        .withNumber("quantity", quantity)
                        .json());
              }
            });
    return lines;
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
            .flatMap(
                refund -> refund.getJsonArray("returnLines").getValuesAs(JsonObject.class).stream())
            .filter(line -> line.getString("sku").equals(item.sku()))
            .mapToInt(line -> line.getInt("quantity"))
            .sum();
  }

  /** The lines of products of which units can still be returned. */
  public List<OrderSummary.Item> getReturnable() {
    return summary.getItems().stream()
        .filter(item -> item.sku() != null && unitsLeft(item) > 0)
        .toList();
  }
}
