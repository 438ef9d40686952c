package org.justonce.platform;

import java.util.List;

/**
 * A query that earlier releases sent in one round trip with the insert that claims an idempotency
 * key. {@code undo} is the statement that reverted the query's changes.
 *
 * @deprecated it is never sent
 */
@Deprecated
public record EarlyQuery<T>(SqlQuery<T> query, List<Object> values, SqlChange undo) {

  /**
   * A SQL condition that skips the query if another request has the key, since only a transaction
   * that has written has an id. It is occasionally true after a lost claim too.
   */
  public static final String CLAIMED = "txid_current_if_assigned() IS NOT NULL";
}
