package org.justonce.admin.api;

import org.justonce.application.paging.QueryParameter;
import org.justonce.messaging.MessageCursor;
import org.justonce.messaging.MessageFilter;
import org.justonce.platform.PageLimit;

/**
 * The query parameters of a list of messages; each may be null.
 *
 * @param verb what has happened to them at the times that are asked for, for example {@code
 *     received}: the parameters are then {@code receivedAfter} and {@code receivedBefore}
 * @param since exclusive
 * @param until exclusive
 */
public record MessageSearch(
    String verb,
    String consumer,
    String messageId,
    String since,
    String until,
    String limit,
    String after) {

  /** What is asked for. */
  public record Page(MessageFilter filter, MessageCursor after, int limit) {}

  /**
   * Reads them.
   *
   * @throws org.justonce.platform.ProblemException 400 {@code invalid-parameter}
   */
  public Page read() {
    return new Page(
        new MessageFilter(
            QueryParameter.text("consumer", consumer),
            QueryParameter.text("messageId", messageId),
            QueryParameter.instant(verb + "After", since),
            QueryParameter.instant(verb + "Before", until)),
        QueryParameter.cursor(after, MessageCursor::decode),
        PageLimit.read(limit));
  }
}
