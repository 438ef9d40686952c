package org.justonce.console.page;

import java.util.List;
import java.util.function.Function;
import java.util.function.IntFunction;

/** The superclass of console beans that show rows of type {@code T} one page at a time. */
public abstract class PagedList<T> extends ReasonForm {

  public static final int PAGE_SIZE = 25;

  private List<T> items = List.of();
  private String nextCursor;

  /**
   * Loads a page. If the query is rejected, shows the error and leaves the page empty.
   *
   * @param query reads up to the given number of rows; one extra row reveals a next page
   * @param cursor returns the cursor that continues the list after a row
   */
  protected void loadPage(IntFunction<List<T>> query, Function<T, String> cursor) {
    List<T> rows = ConsolePage.searchOrShowError(() -> query.apply(PAGE_SIZE + 1), List.of());
    boolean hasMore = rows.size() > PAGE_SIZE;
    items = hasMore ? rows.subList(0, PAGE_SIZE) : rows;
    nextCursor = hasMore ? cursor.apply(rows.get(PAGE_SIZE - 1)) : null;
  }

  protected void showOnOnePage(List<T> rows) {
    items = rows;
    nextCursor = null;
  }

  public List<T> getItems() {
    return items;
  }

  /** The cursor of the next page; null on the last. */
  public String getNext() {
    return nextCursor;
  }
}
