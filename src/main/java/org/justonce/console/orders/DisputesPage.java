package org.justonce.console.orders;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Objects;
import org.justonce.application.BusinessTime;
import org.justonce.console.page.Amounts;
import org.justonce.console.page.Asked;
import org.justonce.console.page.ListPage;
import org.justonce.inquiry.DisputeList;
import org.justonce.inquiry.Paging;
import org.justonce.inquiry.Sort;

/** The disputes in the console, the oldest first. */
@Named("disputes")
@RequestScoped
public class DisputesPage extends ListPage<DisputeList.Row> {

  @Inject private DisputeList disputes;

  @Override
  protected List<DisputeList.Row> read(String after, int limit) {
    return disputes.page(
        Objects.requireNonNullElse(
            Asked.name("status", DisputeList.State.class), DisputeList.State.OPEN),
        new Paging(Sort.OLDEST, after, limit));
  }

  @Override
  protected String cursor(DisputeList.Row row) {
    return Sort.OLDEST.cursor(row);
  }

  @Override
  protected List<FileColumn<DisputeList.Row>> columns() {
    return List.of(
        new FileColumn<>(BusinessTime.titled("Opened"), DisputeList.Row::at),
        new FileColumn<>("Provider", DisputeList.Row::provider),
        new FileColumn<>("Dispute", DisputeList.Row::disputeRef),
        new FileColumn<>("Order", DisputeList.Row::order),
        new FileColumn<>("Currency", DisputeList.Row::currency),
        new FileColumn<>("Amount", row -> Amounts.decimal(row.amountMinor(), row.currency())),
        new FileColumn<>(BusinessTime.titled("Evidence due"), DisputeList.Row::dueBy),
        new FileColumn<>("Reason", DisputeList.Row::reason));
  }

  public DisputeList.State[] getStatuses() {
    return DisputeList.State.values();
  }
}
