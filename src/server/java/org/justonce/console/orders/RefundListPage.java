package org.justonce.console.orders;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.justonce.business.BusinessTime;
import org.justonce.console.page.Amounts;
import org.justonce.console.page.Labels;
import org.justonce.console.page.ListPage;
import org.justonce.console.page.PageParameters;
import org.justonce.inquiry.RefundList;
import org.justonce.payment.reversal.RefundStatus;

/** The console's list of refunds: oldest first for pending refunds, otherwise newest first. */
@Named("refundList")
@RequestScoped
public class RefundListPage extends ListPage<RefundList.Row> {

  @Inject private RefundList refunds;

  @Override
  protected List<RefundList.Row> readRows(String after, int limit) {
    RefundStatus status = PageParameters.enumValue("status", RefundStatus.class);
    return refunds.page(
        PageParameters.tenant(),
        status,
        PageParameters.slice("requested", status != RefundStatus.PENDING, after),
        limit);
  }

  @Override
  protected String cursor(RefundList.Row row) {
    return row.refund().cursor().encode();
  }

  @Override
  protected Optional<Function<RefundList.Row, String>> orderIdExtractor() {
    return Optional.of(row -> row.refund().orderId());
  }

  @Override
  protected List<FileColumn<RefundList.Row>> exportColumns() {
    return List.of(
        new FileColumn<>(BusinessTime.withZoneName("Requested"), row -> row.refund().requestedAt()),
        new FileColumn<>("Refund", row -> row.refund().id()),
        new FileColumn<>("Order", row -> row.refund().orderId()),
        new FileColumn<>("Provider", row -> row.refund().provider()),
        new FileColumn<>("Provider's refund id", row -> row.refund().refundRef()),
        new FileColumn<>("Status", row -> new Labels().of(row.refund().status())),
        new FileColumn<>("Currency", row -> row.refund().currency()),
        new FileColumn<>(
            "Amount", row -> Amounts.decimal(row.refund().amountMinor(), row.refund().currency())),
        new FileColumn<>("Reason", row -> row.refund().reason()));
  }

  @Override
  protected List<FileColumn<RefundList.Row>> appendedColumns(List<RefundList.Row> rows) {
    return List.of(
        new FileColumn<>("Origin", row -> row.isRequested() ? "Justonce" : "Provider"),
        new FileColumn<>("Payment reference", row -> row.refund().providerRef()));
  }

  public RefundStatus[] getStatuses() {
    return RefundStatus.values();
  }
}
