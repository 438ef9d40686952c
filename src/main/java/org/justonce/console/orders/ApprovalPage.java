package org.justonce.console.orders;

import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.justonce.admin.approval.Approval;
import org.justonce.admin.approval.ApprovalStore;
import org.justonce.admin.approval.Approvals;
import org.justonce.application.TenantScope;
import org.justonce.console.page.Address;
import org.justonce.console.page.ConsolePage;
import org.justonce.order.OrderView;
import org.justonce.order.Refund;
import org.justonce.order.RefundService;
import org.justonce.order.query.OrderQueries;
import org.justonce.platform.ProblemException;
import org.justonce.security.CurrentCaller;

/** One approval request in the console: approved or rejected. */
@Named("approval")
@RequestScoped
public class ApprovalPage {
  private static final int MAX_REASON = 1024;

  @Inject private ApprovalStore store;
  @Inject private Approvals approvals;
  @Inject private OrderQueries orders;
  @Inject private RefundService refunds;

  private String id;
  private Approval found;
  private JsonObject order;
  private String reason;

  /** For a form whose command has to wait. */
  static String leadTo(Approval approval) {
    ConsolePage.warn(
        "Approval requested: this amount needs a second person. No money has moved yet.");
    return ConsolePage.leadTo(Address.of("approval", "id", approval.id()));
  }

  @PostConstruct
  void load() {
    id = Objects.toString(ConsolePage.request().getParameter("id"), "");
    found = store.find(id).orElse(null);
    order =
        Optional.ofNullable(found)
            .map(one -> one.stake().orderId())
            .flatMap(orderId -> orders.find(TenantScope.ALL, orderId))
            .map(OrderView::json)
            .orElse(null);
  }

  /** Null when the request names none. */
  public JsonObject getOrder() {
    return order;
  }

  /** Null when there is none. */
  public Approval getFound() {
    return found;
  }

  public boolean isWaiting() {
    return found != null && found.status() == Approval.Status.WAITING;
  }

  public boolean isOwn() {
    return found != null && found.isOwnTo(CurrentCaller.get());
  }

  /** The other requests that wait for the same order, or else for the same subject. */
  public List<Approval> getOthers() {
    if (!isWaiting()) {
      return List.of();
    }
    String orderId = found.stake().orderId();
    return (orderId == null ? store.waitingFor(found.request().subject()) : store.ofOrder(orderId))
        .stream()
            .filter(one -> one.status() == Approval.Status.WAITING && !one.id().equals(id))
            .toList();
  }

  /** The refunds of its order that have not ended, and so are in no sum yet. */
  public List<JsonObject> getPendingRefunds() {
    return !isWaiting() || order == null
        ? List.of()
        : refunds.ofOrder(TenantScope.ALL, order.getString("id")).orElse(List.of()).stream()
            .filter(Refund::isPending)
            .map(Refund::forOperators)
            .filter(refund -> !refund.getString("id").equals(found.request().subject()))
            .toList();
  }

  /** A text of the request; a dash when it has none. */
  public String detail(String member) {
    return ConsolePage.show(found.request().details(), member);
  }

  /** The units that are to return to the stock; a dash for none. */
  public String getReturned() {
    return found
        .request()
        .details()
        .getOrDefault("returnLines", JsonValue.EMPTY_JSON_ARRAY)
        .asJsonArray()
        .getValuesAs(JsonObject.class)
        .stream()
        .map(line -> line.getInt("quantity") + " × " + line.getString("sku"))
        .reduce((some, more) -> some + ", " + more)
        .orElse("–");
  }

  /** The shares of a split; none for other requests. */
  public List<JsonObject> getShares() {
    return found == null
        ? List.of()
        : found
            .request()
            .details()
            .getOrDefault("shares", JsonValue.EMPTY_JSON_ARRAY)
            .asJsonArray()
            .getValuesAs(JsonObject.class);
  }

  public String approve() {
    return decide(
        () -> approvals.approve(id),
        Approval.Status.APPROVED,
        "The request is approved and carried out.");
  }

  public String reject() {
    return ConsolePage.isReason(reason, MAX_REASON)
        ? decide(
            () -> approvals.reject(id, reason),
            Approval.Status.REJECTED,
            "The request is rejected. No money has moved.")
        : null;
  }

  private String decide(Supplier<Approval> decision, Approval.Status wanted, String done) {
    try {
      if (decision.get().status() == wanted) {
        ConsolePage.done(done);
      } else {
        ConsolePage.refused("That is no longer possible. See how the request has ended.");
      }
      return ConsolePage.leadTo(Address.of("approval", "id", id));
    } catch (ProblemException e) {
      ConsolePage.refusedHere(e, Map.of());
      return null;
    }
  }

  public String getReason() {
    return reason;
  }

  public void setReason(String reason) {
    this.reason = reason;
  }
}
