package org.justonce.console.messages;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Optional;
import org.justonce.admin.ClosedMessages;
import org.justonce.admin.ConsumedQueues;
import org.justonce.application.BusinessTime;
import org.justonce.application.paging.QueryParameter;
import org.justonce.console.page.Address;
import org.justonce.console.page.ConsolePage;
import org.justonce.console.page.ListPage;
import org.justonce.messaging.FailedMessage;
import org.justonce.messaging.MessageCursor;
import org.justonce.messaging.MessageQueries;

/** The messages that have failed and not taken effect since, in the console: list, acknowledge. */
@Named("failures")
@RequestScoped
public class MessageFailuresPage extends ListPage<FailedMessage> {

  private static final int MAX_REASON = 1024;

  @Inject private MessageQueries messages;
  @Inject private ClosedMessages closed;

  private String reason;

  @Override
  protected List<FailedMessage> read(String after, int limit) {
    return messages.failed(
        InboxPage.filter("failed"), QueryParameter.cursor(after, MessageCursor::decode), limit);
  }

  @Override
  protected String cursor(FailedMessage row) {
    return row.cursor().encode();
  }

  @Override
  protected List<FileColumn<FailedMessage>> columns() {
    return List.of(
        new FileColumn<>(BusinessTime.titled("Failed"), FailedMessage::failedAt),
        new FileColumn<>("Consumer", FailedMessage::consumer),
        new FileColumn<>("Message", FailedMessage::messageId),
        new FileColumn<>("Deliveries", FailedMessage::deliveryCount),
        new FileColumn<>("Reason", FailedMessage::reason));
  }

  /** Where it is among the dead letters, if it has died; null for a callback. */
  public String amongDeadLetters(FailedMessage row) {
    return ConsumedQueues.all().stream()
        .filter(queue -> queue.consumer().equals(row.consumer()))
        .map(
            queue ->
                Address.of("dead-letters", "queue", queue.queue())
                    + "&"
                    + Address.pair("messageId", row.messageId()))
        .findFirst()
        .orElse(null);
  }

  /** Takes the ticked ones off the list. */
  public String acknowledge() {
    List<MessageCursor> chosen =
        ConsolePage.chosen().stream().map(MessageCursor::decode).flatMap(Optional::stream).toList();
    if (!ConsolePage.isSomeChosen(chosen) || !ConsolePage.isReason(reason, MAX_REASON)) {
      return null;
    }
    int done = 0;
    for (MessageCursor one : chosen) {
      done += closed.acknowledge(one, reason, ConsolePage.operator()) ? 1 : 0;
    }
    ConsolePage.doneWith("Failures acknowledged", done, chosen.size());
    return ConsolePage.leadTo(new Address().behind(null));
  }

  public String getReason() {
    return reason;
  }

  public void setReason(String reason) {
    this.reason = reason;
  }
}
