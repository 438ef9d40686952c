package org.justonce.console.orders;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.json.JsonObject;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.justonce.application.BusinessTime;
import org.justonce.application.paging.ListCursor;
import org.justonce.console.page.Amounts;
import org.justonce.console.page.Asked;
import org.justonce.console.page.Labels;
import org.justonce.console.page.ListPage;
import org.justonce.order.Refund;
import org.justonce.order.RefundService;
import org.justonce.order.value.RefundStatus;

/** The refunds of all orders in the console: the pending ones oldest first, else newest first. */
@Named("refundList")
@RequestScoped
public class RefundListPage extends ListPage<JsonObject> {

  @Inject private RefundService refunds;

  @Override
  protected List<JsonObject> read(String after, int limit) {
    RefundStatus status = Asked.name("status", RefundStatus.class);
    return refunds
        .list(
            Asked.tenant(),
            status,
            Asked.slice("requested", status != RefundStatus.PENDING, after),
            limit)
        .stream()
        .map(Refund::json)
        .toList();
  }

  @Override
  protected String cursor(JsonObject row) {
    return new ListCursor(Instant.parse(row.getString("askedAt")), row.getString("id")).encode();
  }

  @Override
  protected Optional<Function<JsonObject, String>> orderOfRow() {
    return Optional.of(row -> row.getString("orderId", null));
  }

  @Override
  protected List<FileColumn<JsonObject>> columns() {
    return List.of(
        new FileColumn<>(
            BusinessTime.titled("Requested"), row -> Instant.parse(row.getString("askedAt"))),
        new FileColumn<>("Refund", row -> row.getString("id")),
        new FileColumn<>("Order", row -> row.getString("orderId", null)),
        new FileColumn<>("Provider", row -> row.getString("provider")),
        new FileColumn<>("Provider's refund id", row -> row.getString("refundRef", null)),
        new FileColumn<>("Status", row -> new Labels().of(row.getString("status"))),
        new FileColumn<>("Currency", row -> row.getString("currency")),
        new FileColumn<>(
            "Amount", row -> Amounts.decimal(row.get("amountMinor"), row.getString("currency"))),
        new FileColumn<>("Reason", row -> row.getString("reason", null)));
  }

  public RefundStatus[] getStatuses() {
    return RefundStatus.values();
  }
}
