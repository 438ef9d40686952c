package org.justonce.console.page;

import java.util.List;
import java.util.function.Function;
import java.util.function.IntFunction;

/**
 * One page of a list in the console.
 *
 * @param next the cursor of the next page; null on the last
 */
public record ListedPage<T>(List<T> items, String next) {

  public static final int SIZE = 25;

  public static <T> ListedPage<T> empty() {
    return new ListedPage<>(List.of(), null);
  }

  /**
   * Reads a page. If the query is rejected, shows the error and returns an empty page.
   *
   * @param list reads up to the given number of items; one extra item reveals a next page
   * @param cursor returns the cursor that continues the list after an item
   */
  public static <T> ListedPage<T> read(IntFunction<List<T>> list, Function<T, String> cursor) {
    List<T> found = ConsolePage.orTell(() -> list.apply(SIZE + 1), List.of());
    return found.size() > SIZE
        ? new ListedPage<>(found.subList(0, SIZE), cursor.apply(found.get(SIZE - 1)))
        : new ListedPage<>(found, null);
  }
}
