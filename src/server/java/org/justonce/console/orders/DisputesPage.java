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
import org.justonce.inquiry.DisputeList;
import org.justonce.node.paging.Paging;
import org.justonce.node.paging.Sort;

/** The console's list of disputes: oldest first for open disputes, otherwise newest first. */
@Named("disputes")
@RequestScoped
public class DisputesPage extends ListPage<DisputeList.Row> {

  @Inject private DisputeList disputes;

  @Override
  protected List<DisputeList.Row> readRows(String after, int limit) {
    DisputeList.State state = PageParameters.status(DisputeList.State.OPEN);
    Sort sort = state == DisputeList.State.OPEN ? Sort.OLDEST : Sort.NEWEST;
    return disputes.page(
        PageParameters.tenant(),
        state,
        PageParameters.timeRange("opened"),
        new Paging(sort, after, limit));
  }

  @Override
  protected String cursor(DisputeList.Row row) {
    return Sort.OLDEST.cursor(row);
  }

  @Override
  protected Optional<Function<DisputeList.Row, String>> orderIdExtractor() {
    return Optional.of(DisputeList.Row::order);
  }

  @Override
  protected List<FileColumn<DisputeList.Row>> exportColumns() {
    return List.of(
        new FileColumn<>(BusinessTime.withZoneName("Opened"), DisputeList.Row::at),
        new FileColumn<>("Provider", DisputeList.Row::provider),
        new FileColumn<>("Dispute", DisputeList.Row::disputeRef),
        new FileColumn<>("Order", DisputeList.Row::order),
        new FileColumn<>("Currency", DisputeList.Row::currency),
        new FileColumn<>("Amount", row -> Amounts.decimal(row.amountMinor(), row.currency())),
        new FileColumn<>(BusinessTime.withZoneName("Evidence due"), DisputeList.Row::dueBy),
        new FileColumn<>("Reason", DisputeList.Row::reason),
        new FileColumn<>("Status", row -> new Labels().of(row.state())));
  }

  public List<String> getStatuses() {
    return PageParameters.statusOptions(DisputeList.State.values());
  }
}
