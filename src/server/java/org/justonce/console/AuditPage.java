package org.justonce.console;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.justonce.business.BusinessTime;
import org.justonce.console.page.Amounts;
import org.justonce.console.page.Labels;
import org.justonce.console.page.ListPage;
import org.justonce.console.page.PageParameters;
import org.justonce.console.page.PageUrls;
import org.justonce.console.page.StoredAmounts;
import org.justonce.idempotency.RecordId;
import org.justonce.inquiry.AuditList;
import org.justonce.node.paging.Sort;
import org.justonce.node.paging.TimeRange;
import org.justonce.order.query.PaymentQueries;
import org.justonce.payment.receipt.Receipt;
import org.justonce.security.AuditAction;

/** The audit log in the console. */
@Named("audit")
@RequestScoped
public class AuditPage extends ListPage<AuditList.Row> {

  @Inject private PaymentQueries payments;
  @Inject private AuditList log;

  private List<String> actors;

  @Override
  protected List<AuditList.Row> readRows(String after, int limit) {
    String actor = PageParameters.text("operator");
    String action = PageParameters.text("action");
    TimeRange span =
        PageParameters.timeRange(
            "done", (actor != null && action != null) || !PageParameters.sort().isByTime());
    return log.page(
        new AuditList.Filter(actor, action, PageParameters.text("target"), span),
        PageParameters.paging(after, limit));
  }

  @Override
  protected String cursor(AuditList.Row row) {
    return PageParameters.sort().cursor(row);
  }

  @Override
  protected Optional<Function<AuditList.Row, String>> orderIdExtractor() {
    return Optional.of(this::orderOf);
  }

  @Override
  protected List<FileColumn<AuditList.Row>> exportColumns() {
    return List.of(
        new FileColumn<>(BusinessTime.withZoneName("Time"), AuditList.Row::at),
        new FileColumn<>("Operator", AuditList.Row::actor),
        new FileColumn<>("Action", row -> new Labels().of(row.action())),
        new FileColumn<>("Target", AuditList.Row::target),
        new FileColumn<>("Reason", new StoredAmounts()::reason),
        new FileColumn<>("Credential", AuditList.Row::credential),
        new FileColumn<>("Currency", AuditList.Row::currency),
        new FileColumn<>("Amount", row -> Amounts.decimal(row.amountMinor(), row.currency())),
        new FileColumn<>(
            "Outcome", row -> row.outcome() == null ? null : new Labels().of(row.outcome())),
        new FileColumn<>("Order", this::orderOf));
  }

  /** The id of the order that an action was about; null for none. */
  public String orderOf(AuditList.Row row) {
    return row.orderId() == null && address(row).startsWith("order.xhtml")
        ? row.target()
        : row.orderId();
  }

  /** All who have done something. */
  public List<String> getActors() {
    if (actors == null) {
      actors = log.actors();
    }
    return actors;
  }

  public AuditAction[] getActions() {
    return AuditAction.values();
  }

  public List<Sort> getSorts() {
    return List.of(Sort.NEWEST, Sort.OLDEST);
  }

  /** The page of what was changed; a search for it after an action of a later release. */
  public String address(AuditList.Row row) {
    String target = Objects.toString(row.target(), "");
    return Stream.of(AuditAction.values())
        .filter(action -> action.name().equals(row.action()))
        .map(action -> pageOf(action, target))
        .findFirst()
        .orElse(PageUrls.of("search", "q", target));
  }

  private String pageOf(AuditAction action, String target) {
    return switch (action) {
      case FAIL_FAST_CLOSED, FAIL_FAST_AUTOMATIC -> "fail-fast.xhtml";
      case RECOVERY_CHECKED -> "recoveries.xhtml";
      case REVERSAL_ASSIGNED ->
          PageUrls.of(
              "payment", "id", payments.receiptOfReversal(target).map(Receipt::id).orElse(target));
      case LOGGED_IN, LOGIN_FAILED, LOGGED_OUT -> PageUrls.of("audit", "target", target);
      case APPROVAL_REQUESTED, APPROVAL_GRANTED, APPROVAL_REJECTED ->
          PageUrls.of("approval", "id", target);
      case PRODUCT_SAVED, PRODUCT_WITHDRAWN, STOCK_MOVED -> PageUrls.of("product", "sku", target);
      case PRODUCTS_IMPORTED -> PageUrls.of("product-import", "id", target);
      case PROVIDER_CHECKED -> PageUrls.of("provider", "id", target);
      case REFUND_RESOLVED -> PageUrls.of("refund", "id", target);
      case ORDER_MARKED_PAID,
          ORDER_CANCELLED,
          ORDER_WRITTEN_OFF,
          PAYMENT_CAPTURED,
          ORDER_REFUNDED,
          PAYMENT_ATTEMPT_ENDED,
          PROVIDER_ASKED,
          METADATA_ERASED ->
          PageUrls.of("order", "id", target);
      case PAYMENT_APPLIED,
          PAYMENT_REFUNDED,
          PAYMENT_DISMISSED,
          PAYMENT_SPLIT,
          PAYMENTS_MERGED,
          PAYMENT_RECORDED,
          PAYMENT_MOVED ->
          PageUrls.of("payment", "id", target);
      case DEAD_LETTER_REDRIVEN -> PageUrls.of("search", "q", target);
      case DEAD_LETTERS_REDRIVEN -> "dead-letters.xhtml";
      case DEAD_LETTER_DISCARDED, FAILURE_ACKNOWLEDGED ->
          PageUrls.of("closed-message", "id", target);
      case OUTBOX_EVENT_RETRIED, OUTBOX_EVENT_PARKED -> PageUrls.of("outbox-event", "id", target);
      case KEY_RELEASED, RECORD_EXPIRED -> pageOfKey(target);
      case API_KEY_CREATED, API_KEY_ROTATED, API_KEY_REVOKED ->
          PageUrls.of("api-key", "id", target);
      case ENDPOINT_ENABLED, ENDPOINT_DISABLED -> PageUrls.of("endpoint", "id", target);
      case EVENTS_RESENT -> "resends.xhtml";
    };
  }

  /** Of a tenant, a blank and a key. */
  private static String pageOfKey(String target) {
    int blank = target.indexOf(' ');
    return blank < 0
        ? "records.xhtml"
        : PageUrls.of(
            "record",
            "id",
            new RecordId(target.substring(0, blank), target.substring(blank + 1)).encode());
  }
}
