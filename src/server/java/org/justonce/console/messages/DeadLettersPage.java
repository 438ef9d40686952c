package org.justonce.console.messages;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import org.justonce.admin.ClosedMessages;
import org.justonce.admin.ConsumedQueues;
import org.justonce.admin.EventOrderId;
import org.justonce.business.TenantScope;
import org.justonce.console.page.ConsolePage;
import org.justonce.console.page.FormFields;
import org.justonce.console.page.OrderNames;
import org.justonce.console.page.PageParameters;
import org.justonce.console.page.PageUrls;
import org.justonce.console.page.PagedList;
import org.justonce.messaging.ConsumedQueue;
import org.justonce.messaging.DeadLetter;
import org.justonce.messaging.DeadLetterId;
import org.justonce.messaging.DeadLetters;
import org.justonce.paging.QueryParameter;
import org.justonce.sql.Identifiers;

/** The console's list and detail pages of dead letters. */
@Named("deadLetters")
@RequestScoped
public class DeadLettersPage extends PagedList<DeadLetter> {

  private static final int MAX_COUNTED = 99;

  /** Limits a search by order, which has to read each dead letter from the broker. */
  public static final int MAX_SEARCHED = 1000;

  @Inject private OrderNames orderIdResolver;
  @Inject private DeadLetters deadLetters;
  @Inject private ClosedMessages closedMessages;

  private String id;
  private String queue;
  private boolean searchedAll = true;
  private DeadLetter letter;
  private List<QueueOption> queues;

  public void load() {
    String orderId =
        ConsolePage.searchOrShowError(
            () -> orderIdResolver.idOf(PageParameters.text("order"), TenantScope.ALL), null);
    if (orderId != null) {
      showOnOnePage(findByOrder(orderId));
      return;
    }
    loadPage(
        limit -> readLetters(FormFields.submitted("after"), limit),
        last -> last.message().id().encode());
  }

  private List<DeadLetter> readLetters(String cursor, int limit) {
    return deadLetters.list(
        ConsumedQueues.named(queue),
        PageParameters.text("messageId"),
        QueryParameter.cursor(cursor, DeadLetterId::decode),
        limit);
  }

  /** Scans the start of the queue for dead letters that refer to the order. */
  private List<DeadLetter> findByOrder(String orderId) {
    List<DeadLetter> oldestLetters =
        ConsolePage.searchOrShowError(() -> readLetters(null, MAX_SEARCHED + 1), List.of());
    searchedAll = oldestLetters.size() <= MAX_SEARCHED;
    return oldestLetters.stream()
        .limit(MAX_SEARCHED)
        .filter(candidate -> Identifiers.inSmallLetters(orderId).equals(orderOf(candidate)))
        .toList();
  }

  /** Whether the search by order covered the whole queue. */
  public boolean isSearchedAll() {
    return searchedAll;
  }

  public boolean isUnfiltered() {
    return FormFields.submitted("messageId").isEmpty() && FormFields.submitted("order").isEmpty();
  }

  public void loadDetailPage() {
    letter =
        ConsolePage.searchOrShowError(
            () ->
                id == null
                    ? null
                    : DeadLetterId.decode(id)
                        .flatMap(name -> deadLetters.find(ConsumedQueues.named(queue), name))
                        .orElse(null),
            null);
  }

  /** Returns the dead letter of the detail page, or null if it does not exist. */
  public DeadLetter getLetter() {
    return letter;
  }

  /** Returns how often the detail page's message was delivered, or a dash if that is unknown. */
  public String getDeliveries() {
    return letter.failure().map(failure -> String.valueOf(failure.deliveryCount())).orElse("–");
  }

  /** Returns the order id in the dead letter's body, or null. */
  public String orderOf(DeadLetter deadLetter) {
    return EventOrderId.extract(deadLetter.message().text()).orElse(null);
  }

  /** Returns the reason for the last failure, even if an operator has acknowledged the failure. */
  public String reasonOf(DeadLetter deadLetter) {
    String recipient = deadLetter.message().id().recipient();
    if (recipient != null && deadLetter.message().expiredAt() == null) {
      return "The receiver of " + recipient + " did not accept it";
    }
    return deadLetter
        .failure()
        .map(DeadLetter.Failure::reason)
        .or(
            () ->
                closedMessages.findByMessageId(deadLetter.message().id().name()).stream()
                    .map(ClosedMessages.ClosedMessage::failure)
                    .filter(Objects::nonNull)
                    .findFirst())
        .orElse(
            deadLetter.message().expiredAt() == null
                ? "Unknown"
                : "It expired before it was consumed");
  }

  public String detailUrl(DeadLetter deadLetter) {
    return detailUrlOf(deadLetter);
  }

  public static String detailUrlOf(DeadLetter deadLetter) {
    return PageUrls.of("dead-letter", "id", deadLetter.message().id().encode())
        + "&"
        + PageUrls.parameter("queue", deadLetter.message().queue());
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
   * An entry of the queue selector.
   *
   * @param dead the number of dead letters, such as "3" or "99+"; "?" if the broker is unavailable
   */
  public record QueueOption(String name, String dead, boolean chosen) {}

  public List<QueueOption> getQueues() {
    if (queues == null) {
      ConsumedQueue selectedQueue =
          ConsolePage.searchOrShowError(() -> ConsumedQueues.named(queue), null);
      boolean brokerResponds = true;
      queues = new ArrayList<>();
      for (ConsumedQueue candidate : ConsumedQueues.all()) {
        OptionalInt count =
            brokerResponds ? deadLetters.count(candidate, MAX_COUNTED + 1) : OptionalInt.empty();
        brokerResponds &= count.isPresent() || candidate.kind() != ConsumedQueue.Kind.QUEUE;
        queues.add(
            new QueueOption(
                candidate.queue(), formatCount(count), candidate.equals(selectedQueue)));
      }
    }
    return queues;
  }

  private static String formatCount(OptionalInt count) {
    if (count.isEmpty()) {
      return "?";
    }
    return count.getAsInt() > MAX_COUNTED ? MAX_COUNTED + "+" : String.valueOf(count.getAsInt());
  }
}
