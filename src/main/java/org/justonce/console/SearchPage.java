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
import org.justonce.console.page.Address;
import org.justonce.console.page.Asked;
import org.justonce.console.page.ConsolePage;
import org.justonce.console.page.Labels;
import org.justonce.idempotency.RecordId;
import org.justonce.inquiry.Hit;
import org.justonce.inquiry.OrderList;
import org.justonce.inquiry.Search;
import org.justonce.messaging.DeadLetter;
import org.justonce.messaging.DeadLetters;
import org.justonce.platform.ProblemException;
import org.justonce.security.CurrentCaller;
import org.justonce.security.Roles;

/** The search box of the console: leads to the one thing that it finds, or lists several. */
@Named("search")
@RequestScoped
public class SearchPage {

  private static final String BROKER_AWAY =
      "The broker does not respond, so dead letters were not searched.";

  @Inject private DeadLetterFigures dead;
  @Inject private Search search;
  @Inject private DeadLetters letters;
  @Inject private OrderList list;

  private List<Found> items = List.of();
  private List<OrderList.Row> orders = List.of();
  private String allOrders;

  /**
   * A hit with its page; the members are those of {@link Hit}.
   *
   * @param kind in words
   */
  public record Found(
      String kind,
      String id,
      String owner,
      String name,
      String state,
      Instant at,
      String address) {}

  /** Searches for what the address names. */
  public void load() {
    String text = ConsolePage.orTell(() -> Asked.text("q"), null);
    if (text == null) {
      return;
    }
    List<Found> deadLetters =
        CurrentCaller.get().isAtLeast(Roles.OPS) ? deadLetters(text) : List.of();
    Search.Result found = search.find(text);
    items =
        Stream.concat(
                deadLetters.stream(),
                found.hits().stream()
                    .filter(hit -> hit.kind() != Hit.Kind.FAILED_MESSAGE || deadLetters.isEmpty())
                    .map(SearchPage::found))
            .toList();
    // an equal total proves nothing, so its order is listed
    if (items.size() == 1 && found.total() == null) {
      if (!found.isWhole() && deadLetters.isEmpty()) {
        ConsolePage.warn(
            "“%s” matches only a part of an id or name here. Check that this is the right one."
                .formatted(text));
      }
      ConsolePage.leadTo(items.get(0).address());
      return;
    }
    List<String> ids =
        found.hits().stream().filter(hit -> hit.kind() == Hit.Kind.ORDER).map(Hit::id).toList();
    Map<String, OrderList.Row> rows = list.byId(ids);
    orders = ids.stream().map(rows::get).filter(Objects::nonNull).toList();
    items = items.stream().filter(item -> !item.address().startsWith("order.xhtml")).toList();
    if (found.metadata() != null) {
      allOrders = Address.of("orders", "metadata", found.metadata());
    } else if (found.total() != null) {
      allOrders = Address.of("orders", "total", found.total().toPlainString());
    }
  }

  /**
   * Each letter of a queue is read. So by a part of an id, and in a long queue, their failures are
   * found instead.
   */
  private List<Found> deadLetters(String messageId) {
    if (!dead.isKnown()) {
      ConsolePage.warn(BROKER_AWAY);
      return List.of();
    }
    try {
      return dead.queues().stream()
          .filter(one -> one.count() < DeadLetterFigures.MOST)
          .flatMap(one -> letters.list(one.queue(), messageId, null, Search.MOST_HITS).stream())
          .map(
              letter ->
                  new Found(
                      "Dead letter",
                      messageId,
                      letter.message().queue(),
                      letter.failure().map(DeadLetter.Failure::reason).orElse(null),
                      null,
                      letter.message().sentAt(),
                      DeadLettersPage.addressOf(letter)))
          .toList();
    } catch (ProblemException e) {
      ConsolePage.warn(BROKER_AWAY);
      return List.of();
    }
  }

  private static Found found(Hit hit) {
    return new Found(
        new Labels().of(hit.kind()),
        hit.id(),
        hit.owner(),
        hit.name(),
        hit.state(),
        hit.at(),
        pageOf(hit));
  }

  private static String pageOf(Hit hit) {
    return switch (hit.kind()) {
      case ORDER -> Address.of("order", "id", hit.id());
      case PAYMENT -> Address.of("payment", "id", hit.id());
      case REFUND -> Address.of("refund", "id", hit.id());
      case IDEMPOTENCY_KEY ->
          Address.of("record", "id", new RecordId(hit.owner(), hit.id()).encode());
      case MESSAGE -> Address.of("inbox", "messageId", hit.id());
      case FAILED_MESSAGE -> Address.of("message-failures", "messageId", hit.id());
      case CLOSED_MESSAGE -> Address.of("closed-message", "id", hit.id());
      case EVENT -> Address.of("outbox-event", "id", hit.id());
      case PROVIDER_EVENT -> Address.of("provider-event", "id", hit.id());
      case PRODUCT -> Address.of("product", "sku", hit.id());
      case API_KEY -> Address.of("api-key", "id", hit.id());
      case WEBHOOK_ENDPOINT -> Address.of("endpoint", "id", hit.id());
    };
  }

  public List<OrderList.Row> getOrders() {
    return orders;
  }

  /** The address of all orders with the total or metadata value; null after another search. */
  public String getAllOrders() {
    return allOrders;
  }

  /** All but orders. */
  public List<Found> getItems() {
    return items;
  }

  /** What a search does not find. */
  public String getLimits() {
    return String.format(
        Locale.ENGLISH,
        "Up to %d results of each type are shown. A partial match needs %d characters, and covers the newest %,d entries of each type.",
        Search.MOST_HITS,
        Search.SHORTEST_PART,
        Search.NEWEST_ROWS);
  }
}
