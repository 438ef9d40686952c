package org.justonce.console.orders;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.json.JsonObject;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.justonce.application.BusinessTime;
import org.justonce.application.paging.ListCursor;
import org.justonce.application.paging.QueryParameter;
import org.justonce.console.page.Amounts;
import org.justonce.console.page.Asked;
import org.justonce.console.page.Labels;
import org.justonce.console.page.ListPage;
import org.justonce.order.Refund;
import org.justonce.order.RefundService;
import org.justonce.order.value.RefundStatus;
import org.justonce.security.CurrentCaller;

/** The refunds of all orders in the console, the oldest first. */
@Named("refundList")
@RequestScoped
public class RefundListPage extends ListPage<JsonObject> {

  @Inject private RefundService refunds;

  @Override
  protected List<JsonObject> read(String after, int limit) {
    RefundStatus status =
        Objects.requireNonNullElse(Asked.name("status", RefundStatus.class), RefundStatus.PENDING);
    return refunds
        .list(
            CurrentCaller.scope(), status, QueryParameter.cursor(after, ListCursor::decode), limit)
        .stream()
        .map(Refund::json)
        .toList();
  }

  @Override
  protected String cursor(JsonObject row) {
    return new ListCursor(Instant.parse(row.getString("askedAt")), row.getString("id")).encode();
  }

  @Override
  protected List<FileColumn<JsonObject>> columns() {
    return List.of(
        new FileColumn<>(
            BusinessTime.titled("Asked for"), row -> Instant.parse(row.getString("askedAt"))),
        new FileColumn<>("Refund", row -> row.getString("id")),
        new FileColumn<>("Order", row -> row.getString("orderId", null)),
        new FileColumn<>("Provider", row -> row.getString("provider")),
        new FileColumn<>("The provider's refund", row -> row.getString("refundRef", null)),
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
