package org.justonce.console.orders;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.justonce.application.BusinessTime;
import org.justonce.console.page.Amounts;
import org.justonce.console.page.Labels;
import org.justonce.console.page.ListPage;
import org.justonce.console.page.PageParameters;
import org.justonce.order.money.RefundService;
import org.justonce.order.value.RefundStatus;
import org.justonce.order.value.RefundView;

/** The console's list of refunds: oldest first for pending refunds, otherwise newest first. */
@Named("refundList")
@RequestScoped
public class RefundListPage extends ListPage<RefundView> {

  @Inject private RefundService refunds;

  @Override
  protected List<RefundView> readRows(String after, int limit) {
    RefundStatus status = PageParameters.enumValue("status", RefundStatus.class);
    return refunds.list(
        PageParameters.tenant(),
        status,
        PageParameters.slice("requested", status != RefundStatus.PENDING, after),
        limit);
  }

  @Override
  protected String cursor(RefundView row) {
    return row.cursor().encode();
  }

  @Override
  protected Optional<Function<RefundView, String>> orderIdExtractor() {
    return Optional.of(RefundView::orderId);
  }

  @Override
  protected List<FileColumn<RefundView>> exportColumns() {
    return List.of(
        new FileColumn<>(BusinessTime.withZoneName("Requested"), RefundView::requestedAt),
        new FileColumn<>("Refund", RefundView::id),
        new FileColumn<>("Order", RefundView::orderId),
        new FileColumn<>("Provider", RefundView::provider),
        new FileColumn<>("Provider's refund id", RefundView::refundRef),
        new FileColumn<>("Status", row -> new Labels().of(row.status())),
        new FileColumn<>("Currency", RefundView::currency),
        new FileColumn<>("Amount", row -> Amounts.decimal(row.amountMinor(), row.currency())),
        new FileColumn<>("Reason", RefundView::reason));
  }

  public RefundStatus[] getStatuses() {
    return RefundStatus.values();
  }
}
