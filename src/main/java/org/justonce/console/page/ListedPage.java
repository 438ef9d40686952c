package org.justonce.console.page;

import java.util.List;
import java.util.function.Function;
import java.util.function.IntFunction;

/**
 * One page of a list in the console.
 *
 * @param items what it shows
 * @param next the cursor of the next page; null on the last
 */
public record ListedPage<T>(List<T> items, String next) {

  public static final int SIZE = 25;

  /** Before anything was read. */
  public static <T> ListedPage<T> empty() {
    return new ListedPage<>(List.of(), null);
  }

  /**
   * Reads a page. One that cannot be read is empty, and the user is told why.
   *
   * @param list reads up to so many items: one more than the page shows, to see whether more follow
   * @param cursor the place behind an item
   */
  public static <T> ListedPage<T> read(IntFunction<List<T>> list, Function<T, String> cursor) {
    List<T> found = ConsolePage.orTell(() -> list.apply(SIZE + 1), List.of());
    return found.size() > SIZE
        ? new ListedPage<>(found.subList(0, SIZE), cursor.apply(found.get(SIZE - 1)))
        : new ListedPage<>(found, null);
  }
}
