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

  private String amount;
  private String reason;

  /** Tells one form from another, so that each asks for one refund, however often it is sent. */
  private String reference = "console-" + UUID.randomUUID();

  /** All of an order, the first ones first. */
  public List<JsonObject> of(String orderId) {
    return refunds.ofOrder(TenantScope.ALL, orderId).orElse(List.of()).stream()
        .map(Refund::json)
        .toList();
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
      Guarded<RefundResult> guarded = money.refund(orderId, command);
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
                  ? "The goods are back in stock."
                  : "The provider is asked to refund it."
              : "This refund was asked for before. Nothing was changed.");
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
      String label = "Returned of " + returned.get(i).getString("sku");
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

  public String getAmount() {
    return amount;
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

  /** The lines of products. */
  public List<JsonObject> getReturnable() {
    return order.getLines().stream().filter(line -> line.containsKey("sku")).toList();
  }
}
