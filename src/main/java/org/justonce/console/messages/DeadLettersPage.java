package org.justonce.console.messages;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.justonce.admin.ClosedMessages;
import org.justonce.admin.ConsumedQueues;
import org.justonce.admin.NamedOrder;
import org.justonce.application.TenantScope;
import org.justonce.application.paging.QueryParameter;
import org.justonce.console.page.Address;
import org.justonce.console.page.ConsolePage;
import org.justonce.console.page.ListedPage;
import org.justonce.console.page.OrderNames;
import org.justonce.messaging.ConsumedQueue;
import org.justonce.messaging.DeadLetter;
import org.justonce.messaging.DeadLetterId;
import org.justonce.messaging.DeadLetters;
import org.justonce.platform.Identifiers;

/** The dead letters in the console: list and read. */
@Named("deadLetters")
@RequestScoped
public class DeadLettersPage {

  private static final int MOST_COUNTED = 99;

  /** The broker has no index of orders. */
  public static final int MOST_SEARCHED = 1000;

  @Inject private OrderNames names;
  @Inject private DeadLetters letters;
  @Inject private ClosedMessages closed;

  private String id;
  private String queue;
  private String messageId;
  private String order;
  private boolean searchedAll = true;
  private String after;
  private ListedPage<DeadLetter> found = ListedPage.empty();
  private DeadLetter letter;
  private List<Choice> queues;

  /** Reads the page that the parameters name. */
  public void load() {
    String named =
        ConsolePage.orTell(
            () -> names.idOf(QueryParameter.text("order", order), TenantScope.ALL), null);
    found = named == null ? page() : new ListedPage<>(naming(named), null);
  }

  private ListedPage<DeadLetter> page() {
    return ListedPage.read(
        limit ->
            letters.list(
                ConsumedQueues.named(queue),
                QueryParameter.text("messageId", messageId),
                QueryParameter.cursor(after, DeadLetterId::decode),
                limit),
        last -> last.message().id().encode());
  }

  /** Those of the first dead letters that name an order. */
  private List<DeadLetter> naming(String wanted) {
    List<DeadLetter> first =
        ConsolePage.orTell(
            () ->
                letters.list(
                    ConsumedQueues.named(queue),
                    QueryParameter.text("messageId", messageId),
                    null,
                    MOST_SEARCHED + 1),
            List.of());
    searchedAll = first.size() <= MOST_SEARCHED;
    return first.stream()
        .limit(MOST_SEARCHED)
        .filter(one -> Identifiers.inSmallLetters(wanted).equals(orderOf(one)))
        .toList();
  }

  /** Whether no dead letter was left out of the search for an order. */
  public boolean isSearchedAll() {
    return searchedAll;
  }

  /** Whether all dead letters of the queue are listed, not only those that were searched for. */
  public boolean isUnfiltered() {
    return Stream.of(messageId, order).allMatch(one -> one == null || one.isBlank());
  }

  /** Reads the dead letter that the parameter names. */
  public void loadOne() {
    letter =
        ConsolePage.orTell(
            () ->
                id == null
                    ? null
                    : DeadLetterId.decode(id)
                        .flatMap(name -> letters.find(ConsumedQueues.named(queue), name))
                        .orElse(null),
            null);
  }

  public List<DeadLetter> getItems() {
    return found.items();
  }

  /** The cursor of the next page; null on the last. */
  public String getNext() {
    return found.next();
  }

  /** Null when there is none. */
  public DeadLetter getLetter() {
    return letter;
  }

  /** The order that its text names; null for none. */
  public String orderOf(DeadLetter one) {
    return NamedOrder.in(one.message().text()).orElse(null);
  }

  /** Why it failed last, also if an operator has acknowledged that. */
  public String reasonOf(DeadLetter one) {
    return one.failure()
        .map(DeadLetter.Failure::reason)
        .or(
            () ->
                closed.named(one.message().id().name()).stream()
                    .map(ClosedMessages.Closed::failure)
                    .filter(Objects::nonNull)
                    .findFirst())
        .orElse(
            one.message().expiredAt() == null ? "Unknown" : "It expired before it was consumed");
  }

  /** Of its page. */
  public String address(DeadLetter one) {
    return addressOf(one);
  }

  public static String addressOf(DeadLetter one) {
    return Address.of("dead-letter", "id", one.message().id().encode())
        + "&"
        + Address.pair("queue", one.message().queue());
  }

  public String getId() {
    return id;
  }

  public void setId(String id) {
    this.id = id;
  }

  public String getQueue() {
    return queue;
  }

  public void setQueue(String queue) {
    this.queue = queue;
  }

  /**
   * A queue to choose.
   *
   * @param dead how many dead letters it has, with a plus when there are more; a question mark when
   *     the broker does not answer
   */
  public record Choice(String name, String dead, boolean chosen) {}

  /** Those to choose from. */
  public List<Choice> getQueues() {
    if (queues == null) {
      ConsumedQueue shown = ConsolePage.orTell(() -> ConsumedQueues.named(queue), null);
      boolean answers = true;
      queues = new ArrayList<>();
      for (ConsumedQueue one : ConsumedQueues.all()) {
        OptionalInt dead = answers ? letters.count(one, MOST_COUNTED + 1) : OptionalInt.empty();
        answers = dead.isPresent();
        queues.add(new Choice(one.queue(), text(dead), one.equals(shown)));
      }
    }
    return queues;
  }

  private static String text(OptionalInt dead) {
    if (dead.isEmpty()) {
      return "?";
    }
    return dead.getAsInt() > MOST_COUNTED ? MOST_COUNTED + "+" : String.valueOf(dead.getAsInt());
  }

  public String getOrder() {
    return order;
  }

  public void setOrder(String order) {
    this.order = order;
  }

  public String getMessageId() {
    return messageId;
  }

  public void setMessageId(String messageId) {
    this.messageId = messageId;
  }

  public String getAfter() {
    return after;
  }

  public void setAfter(String after) {
    this.after = after;
  }
}
