package org.justonce.console.orders;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.justonce.admin.approval.Approval;
import org.justonce.admin.approval.ApprovalStore;
import org.justonce.business.BusinessTime;
import org.justonce.console.page.Amounts;
import org.justonce.console.page.Labels;
import org.justonce.console.page.ListPage;
import org.justonce.console.page.PageParameters;
import org.justonce.security.CurrentCaller;

/**
 * The console's list of requests to move money that need a second operator's approval. A request's
 * "stake" holds its amount, currency and order id.
 */
@Named("approvals")
@RequestScoped
public class ApprovalsPage extends ListPage<Approval> {
  @Inject private ApprovalStore store;

  @Override
  protected List<Approval> readRows(String after, int limit) {
    Approval.Status status = PageParameters.status(Approval.Status.WAITING);
    return store.page(
        PageParameters.tenant(),
        status,
        PageParameters.slice("requested", status != Approval.Status.WAITING, after),
        limit);
  }

  @Override
  protected String cursor(Approval row) {
    return row.cursor().encode();
  }

  @Override
  protected Optional<Function<Approval, String>> orderIdExtractor() {
    return Optional.of(row -> row.stake().orderId());
  }

  @Override
  protected List<FileColumn<Approval>> exportColumns() {
    return List.of(
        new FileColumn<>(BusinessTime.withZoneName("Requested"), Approval::requestedAt),
        new FileColumn<>("Request", row -> new Labels().of(row.request().kind())),
        new FileColumn<>("Order", row -> row.stake().orderId()),
        new FileColumn<>("Currency", row -> row.stake().currency()),
        new FileColumn<>(
            "Amount", row -> Amounts.decimal(row.stake().amountMinor(), row.stake().currency())),
        new FileColumn<>("Requested by", Approval::requestedBy),
        new FileColumn<>("Reason", row -> row.request().reason()),
        new FileColumn<>("Decided by", Approval::decidedBy),
        new FileColumn<>("Status", row -> new Labels().of(row.status())));
  }

  public List<String> getStatuses() {
    return PageParameters.statusOptions(Approval.Status.values());
  }

  /** Returns the waiting requests for an order. The order id may be null. */
  public List<Approval> waitingForOrder(String orderId) {
    return orderId == null
        ? List.of()
        : store.findByOrder(orderId).stream()
            .filter(approval -> approval.status() == Approval.Status.WAITING && isVisible(approval))
            .toList();
  }

  /** Returns the waiting requests about a payment or refund; EL passes null as an empty id. */
  public List<Approval> waitingFor(String targetId) {
    return targetId == null || targetId.isEmpty()
        ? List.of()
        : store.findWaiting(targetId).stream().filter(ApprovalsPage::isVisible).toList();
  }

  /** A request that concerns several tenants has their amounts, and is shown to none of them. */
  static boolean isVisible(Approval approval) {
    return CurrentCaller.scope().includes(approval.stake().tenant());
  }

  @Override
  protected List<FileColumn<Approval>> appendedColumns(List<Approval> rows) {
    return List.of(
        new FileColumn<>(
            "Money moved",
            row -> Amounts.decimal(row.stake().movedMinor(), row.stake().currency())));
  }
}
