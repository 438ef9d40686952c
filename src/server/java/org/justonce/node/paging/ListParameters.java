package org.justonce.node.paging;

import org.justonce.paging.PageLimit;
import org.justonce.paging.QueryParameter;
import org.justonce.platform.ProblemException;

/**
 * The query parameters of a list.
 *
 * @param <S> the states that its entries have
 * @param status null for any
 * @param limit 1 to 200, default 50
 * @param after null for the first page
 */
public record ListParameters<S extends Enum<S>>(S status, int limit, ListCursor after) {

  /**
   * Reads them.
   *
   * @throws ProblemException 400 {@code invalid-parameter}
   */
  public static <S extends Enum<S>> ListParameters<S> read(
      Class<S> states, String status, String limit, String after) {
    return new ListParameters<>(
        QueryParameter.name("status", status, states),
        PageLimit.read(limit),
        QueryParameter.cursor(after, ListCursor::decode));
  }
}
