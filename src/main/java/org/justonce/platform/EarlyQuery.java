package org.justonce.platform;

import java.util.List;

/**
 * What an operation would ask PostgreSQL first, in a form that may run before the operation does:
 * see {@link HeadStart}.
 *
 * @param query waits for no row: as long as it runs, twins of the request do not learn whose key it
 *     is. It may change the rows that it finds
 * @param values of its parameters in their order
 * @param undo takes back what it has changed, if it has found a row
 */
public record EarlyQuery<T>(SqlQuery<T> query, List<Object> values, SqlChange undo) {

  /**
   * SQL for a condition that spares the query its work where the claim was lost: only a transaction
   * that has written has an id. It is now and then true for a loser as well.
   */
  public static final String CLAIMED = "txid_current_if_assigned() IS NOT NULL";
}
