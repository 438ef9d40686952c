package org.justonce.console.orders;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.json.JsonObject;
import java.util.List;
import java.util.Objects;
import org.justonce.admin.approval.Approval;
import org.justonce.admin.approval.ApprovalStore;
import org.justonce.application.BusinessTime;
import org.justonce.application.paging.ListCursor;
import org.justonce.application.paging.QueryParameter;
import org.justonce.console.page.Amounts;
import org.justonce.console.page.Asked;
import org.justonce.console.page.Labels;
import org.justonce.console.page.ListPage;
import org.justonce.security.CurrentCaller;

/** The approval requests in the console. */
@Named("approvals")
@RequestScoped
public class ApprovalsPage extends ListPage<Approval> {
  @Inject private ApprovalStore store;

  @Override
  protected List<Approval> read(String after, int limit) {
    return store.page(
        CurrentCaller.scope(),
        Objects.requireNonNullElse(
            Asked.name("status", Approval.Status.class), Approval.Status.WAITING),
        QueryParameter.cursor(after, ListCursor::decode),
        limit);
  }

  @Override
  protected String cursor(Approval row) {
    return row.cursor().encode();
  }

  @Override
  protected List<FileColumn<Approval>> columns() {
    return List.of(
        new FileColumn<>(BusinessTime.titled("Requested"), Approval::requestedAt),
        new FileColumn<>("What", row -> new Labels().of(row.request().kind())),
        new FileColumn<>("Order", row -> row.stake().orderId()),
        new FileColumn<>("Currency", row -> row.stake().currency()),
        new FileColumn<>(
            "Amount", row -> Amounts.decimal(row.stake().amountMinor(), row.stake().currency())),
        new FileColumn<>("Requested by", Approval::requestedBy),
        new FileColumn<>("Reason", row -> row.request().reason()),
        new FileColumn<>("Decided by", Approval::decidedBy));
  }

  public Approval.Status[] getStatuses() {
    return Approval.Status.values();
  }

  /** Those about the money of an order that wait; none for null. */
  public List<Approval> ofOrder(String orderId) {
    return orderId == null
        ? List.of()
        : store.ofOrder(orderId).stream()
            .filter(one -> one.status() == Approval.Status.WAITING)
            .toList();
  }

  /** Those that wait, of a payment or refund as the API shows it; none for null. */
  public List<Approval> of(JsonObject subject) {
    return subject == null ? List.of() : store.waitingFor(subject.getString("id"));
  }
}
