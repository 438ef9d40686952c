package org.justonce.console.messages;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.justonce.business.BusinessTime;
import org.justonce.console.page.ListPage;
import org.justonce.console.page.PageParameters;
import org.justonce.messaging.MessageCursor;
import org.justonce.messaging.MessageFilter;
import org.justonce.messaging.MessageQueries;
import org.justonce.messaging.TakenMessage;
import org.justonce.node.paging.TimeRange;
import org.justonce.paging.QueryParameter;

/** The console's list of the inbox: messages that a consumer has processed ("taken"). */
@Named("inbox")
@RequestScoped
public class InboxPage extends ListPage<TakenMessage> {

  @Inject private MessageQueries messages;

  @Override
  protected List<TakenMessage> readRows(String after, int limit) {
    return messages.taken(
        filter("received"), QueryParameter.cursor(after, MessageCursor::decode), limit);
  }

  /** Reads the URL's filter. The prefix "failed" selects failedAfter and failedBefore. */
  static MessageFilter filter(String timePrefix) {
    TimeRange timeRange = PageParameters.timeRange(timePrefix);
    return new MessageFilter(
        PageParameters.text("consumer"),
        PageParameters.text("messageId"),
        timeRange.after(),
        timeRange.before());
  }

  @Override
  protected String cursor(TakenMessage row) {
    return row.cursor().encode();
  }

  @Override
  protected List<FileColumn<TakenMessage>> exportColumns() {
    return List.of(
        new FileColumn<>(BusinessTime.withZoneName("Received"), TakenMessage::receivedAt),
        new FileColumn<>("Consumer", TakenMessage::consumer),
        new FileColumn<>("Message", TakenMessage::messageId),
        new FileColumn<>("SHA-256 of the body", TakenMessage::bodyHash));
  }
}
