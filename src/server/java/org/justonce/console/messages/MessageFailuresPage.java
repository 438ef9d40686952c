package org.justonce.console.messages;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Optional;
import org.justonce.admin.ClosedMessages;
import org.justonce.admin.ConsumedQueues;
import org.justonce.business.BusinessTime;
import org.justonce.console.page.ConsolePage;
import org.justonce.console.page.ListPage;
import org.justonce.console.page.PageUrls;
import org.justonce.messaging.FailedMessage;
import org.justonce.messaging.MessageCursor;
import org.justonce.messaging.MessageQueries;
import org.justonce.paging.QueryParameter;

/** The console page that lists and acknowledges failed messages that are still unprocessed. */
@Named("failures")
@RequestScoped
public class MessageFailuresPage extends ListPage<FailedMessage> {

  @Inject private MessageQueries messages;
  @Inject private ClosedMessages acknowledgements;

  @Override
  protected List<FailedMessage> readRows(String after, int limit) {
    return messages.failed(
        InboxPage.filter("failed"), QueryParameter.cursor(after, MessageCursor::decode), limit);
  }

  @Override
  protected String cursor(FailedMessage row) {
    return row.cursor().encode();
  }

  @Override
  protected List<FileColumn<FailedMessage>> exportColumns() {
    return List.of(
        new FileColumn<>(BusinessTime.withZoneName("Failed"), FailedMessage::failedAt),
        new FileColumn<>("Consumer", FailedMessage::consumer),
        new FileColumn<>("Message", FailedMessage::messageId),
        new FileColumn<>("Deliveries", FailedMessage::deliveryCount),
        new FileColumn<>("Reason", FailedMessage::reason));
  }

  /** Returns the URL of a dead letter search for the message, or null for an inbound webhook. */
  public String deadLetterSearchUrl(FailedMessage row) {
    return ConsumedQueues.all().stream()
        .filter(queue -> queue.consumer().equals(row.consumer()))
        .map(
            queue ->
                PageUrls.of("dead-letters", "queue", queue.queue())
                    + "&"
                    + PageUrls.parameter("messageId", row.messageId()))
        .findFirst()
        .orElse(null);
  }

  /** Removes the selected failures from the list. */
  public String acknowledge() {
    List<MessageCursor> selection =
        ConsolePage.selectedRows().stream()
            .map(MessageCursor::decode)
            .flatMap(Optional::stream)
            .toList();
    if (!ConsolePage.validateSelection(selection) || !ConsolePage.validateReason(getReason())) {
      return null;
    }
    int acknowledgedCount = 0;
    for (MessageCursor failure : selection) {
      acknowledgedCount +=
          acknowledgements.acknowledge(failure, getReason(), ConsolePage.operatorName()) ? 1 : 0;
    }
    ConsolePage.showBulkResult("Failures acknowledged", acknowledgedCount, selection.size());
    return ConsolePage.redirectTo(new PageUrls().afterCursor(null));
  }
}
