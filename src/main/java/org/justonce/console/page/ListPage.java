package org.justonce.console.page;

import jakarta.inject.Inject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.justonce.application.BusinessTime;
import org.justonce.platform.ProblemException;
import org.justonce.spreadsheet.TableFormat;
import org.justonce.spreadsheet.TableWriter;

/**
 * A page with a list that its address narrows, and that can be saved as a file.
 *
 * @param <T> its rows
 */
public abstract class ListPage<T> {

  private static final int ROWS_AT_ONCE = 1000;

  @Inject private OrderNames names;

  private ListedPage<T> found = ListedPage.empty();

  /**
   * The rows that the address asks for.
   *
   * @param after as {@link #cursor}; null for the first ones
   * @throws ProblemException when the address is not understood
   */
  protected abstract List<T> read(String after, int limit);

  /** The place behind a row. */
  protected abstract String cursor(T row);

  /** Those of the file. */
  protected abstract List<FileColumn<T>> columns();

  /**
   * The id of a row's order, whose reference ends the row in the file; empty for no such column.
   */
  protected Optional<Function<T, String>> orderOfRow() {
    return Optional.empty();
  }

  /**
   * A column of the file.
   *
   * @param cell gives what {@link TableWriter#write} takes
   */
  public record FileColumn<T>(String title, Function<T, Object> cell) {}

  /** Reads the page that the address names, or answers with all pages as a file. */
  public void load() throws IOException {
    found = ListedPage.read(limit -> read(Asked.text("after"), limit), this::cursor);
    Optional<TableFormat> format = Asked.format();
    if (format.isPresent() && !ConsolePage.isSearchRefused()) {
      String name = new Address().getPage().replace(".xhtml", "");
      ConsolePage.sendOrTell(
          () -> format.get().write(name, ConsolePage.language(), this::writeTo),
          format.get(),
          name + "-" + BusinessTime.today());
    }
  }

  private void writeTo(TableWriter table) throws IOException {
    table.write(columnsFor(List.of()).stream().map(FileColumn::title).toList());
    List<T> rows = read(null, ROWS_AT_ONCE);
    while (!rows.isEmpty()) {
      List<FileColumn<T>> columns = columnsFor(rows);
      for (T row : rows) {
        table.write(
            columns.stream().map(column -> BusinessTime.cell(column.cell().apply(row))).toList());
      }
      rows = read(cursor(rows.get(rows.size() - 1)), ROWS_AT_ONCE);
    }
  }

  private List<FileColumn<T>> columnsFor(List<T> rows) {
    List<FileColumn<T>> columns = new ArrayList<>(columns());
    orderOfRow()
        .ifPresent(
            order -> {
              Map<String, String> references = names.references(rows.stream().map(order).toList());
              columns.add(
                  new FileColumn<>("Order reference", row -> references.get(order.apply(row))));
            });
    return columns;
  }

  public List<T> getItems() {
    return found.items();
  }

  /** The cursor of the next page; null on the last. */
  public String getNext() {
    return found.next();
  }
}
