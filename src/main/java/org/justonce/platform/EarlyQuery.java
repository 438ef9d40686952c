package org.justonce.platform;

import java.util.List;

/**
 * A query for a {@link HeadStart}.
 *
 * @deprecated it is never sent
 */
@Deprecated
public record EarlyQuery<T>(SqlQuery<T> query, List<Object> values, SqlChange undo) {

  /**
   * SQL for a condition that spares the query its work where the claim was lost: only a transaction
   * that has written has an id. It is now and then true for a loser as well.
   */
  public static final String CLAIMED = "txid_current_if_assigned() IS NOT NULL";
}
