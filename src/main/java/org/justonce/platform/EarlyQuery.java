package org.justonce.platform;

import java.util.List;

/**
 * A query that earlier releases sent together with a key's claim; see {@link HeadStart}.
 *
 * @deprecated it is never sent
 */
@Deprecated
public record EarlyQuery<T>(SqlQuery<T> query, List<Object> values, SqlChange undo) {

  /**
   * A SQL condition that skips the query if the claim was lost, since only a transaction that has
   * written has an id. It is occasionally true after a lost claim too.
   */
  public static final String CLAIMED = "txid_current_if_assigned() IS NOT NULL";
}
