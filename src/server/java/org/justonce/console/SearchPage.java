package org.justonce.console;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.justonce.admin.DeadLetterFigures;
import org.justonce.console.messages.DeadLettersPage;
import org.justonce.console.page.ConsolePage;
import org.justonce.console.page.Labels;
import org.justonce.console.page.PageParameters;
import org.justonce.console.page.PageUrls;
import org.justonce.idempotency.RecordId;
import org.justonce.inquiry.Search;
import org.justonce.inquiry.SearchHit;
import org.justonce.messaging.DeadLetter;
import org.justonce.messaging.DeadLetters;
import org.justonce.order.query.OrderList;
import org.justonce.order.query.PaymentList;
import org.justonce.payment.receipt.Payment;
import org.justonce.platform.ProblemException;
import org.justonce.security.CurrentCaller;
import org.justonce.security.Roles;

/** The console's global search. It redirects to a single result, and lists multiple results. */
@Named("search")
@RequestScoped
public class SearchPage {

  private static final int MAX_SCANNED_DEAD_LETTERS = DeadLetterFigures.MOST;
  private static final String BROKER_UNAVAILABLE =
      "The broker does not respond, so dead letters were not searched.";

  @Inject private DeadLetterFigures deadLetterCounts;
  @Inject private Search search;
  @Inject private DeadLetters letters;
  @Inject private OrderList orderList;
  @Inject private PaymentList payments;

  private List<ResultRow> items = List.of();
  private List<OrderList.Row> orders = List.of();
  private String allOrdersUrl;

  /**
   * A {@link SearchHit} with the URL ({@code address}) of its page.
   *
   * @param kind the display label of the hit's type
   */
  public record ResultRow(
      String kind,
      String id,
      String owner,
      String name,
      String state,
      Instant at,
      String address) {}

  /** Runs the search in the {@code q} parameter. */
  public void load() {
    String text = ConsolePage.searchOrShowError(() -> PageParameters.text("q"), null);
    if (text == null) {
      return;
    }
    List<ResultRow> deadLetters =
        CurrentCaller.get().isAtLeast(Roles.OPS) ? findDeadLetters(text) : List.of();
    Search.Result result = search.find(text);
    items =
        Stream.concat(
                deadLetters.stream(),
                result.hits().stream()
                    .filter(
                        hit -> hit.kind() != SearchHit.Kind.FAILED_MESSAGE || deadLetters.isEmpty())
                    .map(this::toResultRow))
            .toList();
    // A match by order total may be a coincidence, so it is listed rather than opened.
    if (items.size() == 1 && result.total() == null) {
      if (!result.isExact() && deadLetters.isEmpty()) {
        ConsolePage.warn(
            "“%s” matches only a part of an id or name here. Check that this is the right one."
                .formatted(text));
      }
      ConsolePage.redirectTo(items.get(0).address());
      return;
    }
    List<String> ids =
        result.hits().stream()
            .filter(hit -> hit.kind() == SearchHit.Kind.ORDER)
            .map(SearchHit::id)
            .toList();
    Map<String, OrderList.Row> rows = orderList.byId(ids);
    orders = ids.stream().map(rows::get).filter(Objects::nonNull).toList();
    items = items.stream().filter(item -> !item.address().startsWith("order.xhtml")).toList();
    if (result.metadata() != null) {
      allOrdersUrl = PageUrls.of("orders", "metadata", result.metadata());
    } else if (result.total() != null) {
      allOrdersUrl = PageUrls.of("orders", "total", result.total().toPlainString());
    }
  }

  /**
   * Finds dead letters by their whole message id. This scans each queue, so long queues are
   * skipped. The database search still finds the failure records of skipped dead letters.
   */
  private List<ResultRow> findDeadLetters(String messageId) {
    if (!deadLetterCounts.isKnown()) {
      ConsolePage.warn(BROKER_UNAVAILABLE);
      return List.of();
    }
    try {
      return deadLetterCounts.queues().stream()
          .filter(backlog -> backlog.count() < MAX_SCANNED_DEAD_LETTERS)
          .flatMap(
              backlog -> letters.list(backlog.queue(), messageId, null, Search.MAX_HITS).stream())
          .map(
              deadLetter ->
                  new ResultRow(
                      "Dead letter",
                      messageId,
                      deadLetter.message().queue(),
                      deadLetter.failure().map(DeadLetter.Failure::reason).orElse(null),
                      null,
                      deadLetter.message().sentAt(),
                      DeadLettersPage.detailUrlOf(deadLetter)))
          .toList();
    } catch (ProblemException e) {
      ConsolePage.warn(BROKER_UNAVAILABLE);
      return List.of();
    }
  }

  private ResultRow toResultRow(SearchHit hit) {
    return new ResultRow(
        new Labels().of(hit.kind()),
        hit.id(),
        hit.owner(),
        hit.name(),
        Payment.Status.DISMISSED.name().equals(hit.state())
            ? payments.dismissalOf(hit.id()).name()
            : hit.state(),
        hit.at(),
        urlOf(hit));
  }

  private static String urlOf(SearchHit hit) {
    return switch (hit.kind()) {
      case ORDER -> PageUrls.of("order", "id", hit.id());
      case PAYMENT -> PageUrls.of("payment", "id", hit.id());
      case REFUND -> PageUrls.of("refund", "id", hit.id());
      case IDEMPOTENCY_KEY ->
          PageUrls.of("record", "id", new RecordId(hit.owner(), hit.id()).encode());
      case MESSAGE -> PageUrls.of("inbox", "messageId", hit.id());
      case FAILED_MESSAGE -> PageUrls.of("message-failures", "messageId", hit.id());
      case CLOSED_MESSAGE -> PageUrls.of("closed-message", "id", hit.id());
      case EVENT -> PageUrls.of("outbox-event", "id", hit.id());
      case PROVIDER_EVENT -> PageUrls.of("provider-event", "id", hit.id());
      case PRODUCT -> PageUrls.of("product", "sku", hit.id());
      case API_KEY -> PageUrls.of("api-key", "id", hit.id());
      case WEBHOOK_ENDPOINT -> PageUrls.of("endpoint", "id", hit.id());
    };
  }

  public List<OrderList.Row> getOrders() {
    return orders;
  }

  /** Returns the URL of all orders with the searched total or metadata value, or null. */
  public String getAllOrdersUrl() {
    return allOrdersUrl;
  }

  /** Returns the results other than orders. */
  public List<ResultRow> getItems() {
    return items;
  }

  public String getSearchLimitsNote() {
    return String.format(
        Locale.ENGLISH,
        "Up to %d results of each type are shown. A part of an id or reference needs %d characters, and covers the newest %,d entries of each type.",
        Search.MAX_HITS,
        Search.MIN_SUBSTRING_LENGTH,
        Search.MAX_SCANNED_ROWS);
  }
}
