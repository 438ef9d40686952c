package org.justonce.console.page;

import jakarta.inject.Inject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.justonce.business.BusinessTime;
import org.justonce.platform.ProblemException;
import org.justonce.spreadsheet.TableFormat;
import org.justonce.spreadsheet.TableWriter;

/** A console list with rows of type {@code T}, filtered by URL parameters and exportable. */
public abstract class ListPage<T> extends PagedList<T> {

  private static final int EXPORT_BATCH_SIZE = 1000;

  @Inject private OrderNames orderNames;

  /**
   * Reads the rows that match the URL parameters.
   *
   * @param afterCursor a value of {@link #cursor}; null for the first page
   * @throws ProblemException if a parameter is invalid
   */
  protected abstract List<T> readRows(String afterCursor, int limit);

  /** Returns the cursor that continues the list after this row. */
  protected abstract String cursor(T row);

  protected abstract List<FileColumn<T>> exportColumns();

  /** Returns a function from row to order id if the export needs an "Order reference" column. */
  protected Optional<Function<T, String>> orderIdExtractor() {
    return Optional.empty();
  }

  /**
   * Returns the columns after "Order reference". New ones go here, so that no released one moves.
   *
   * @param rows the rows whose cells are asked for next
   */
  protected List<FileColumn<T>> appendedColumns(List<T> rows) {
    return List.of();
  }

  /** An export column. Its {@code cell} must return a type that {@link TableWriter} accepts. */
  public record FileColumn<T>(String title, Function<T, Object> cell) {}

  /** Loads a page of the list, or sends the whole list as a file if the URL asks for one. */
  public void load() throws IOException {
    loadPage(limit -> readRows(PageParameters.text("after"), limit), this::cursor);
    Optional<TableFormat> format = PageParameters.exportFormat();
    if (format.isPresent() && !ConsolePage.isSearchRejected()) {
      String name = new PageUrls().getPage().replace(".xhtml", "");
      ConsolePage.trySendFile(
          () -> format.get().write(name, ConsolePage.language(), this::writeTo),
          format.get(),
          name
              + "-"
              + BusinessTime.today()
              + PageParameters.cutOffDay().map(day -> "-only-since-" + day).orElse(""));
    }
  }

  private void writeTo(TableWriter table) throws IOException {
    table.write(columnsFor(List.of()).stream().map(FileColumn::title).toList());
    List<T> rows = readRows(null, EXPORT_BATCH_SIZE);
    while (!rows.isEmpty()) {
      List<FileColumn<T>> columns = columnsFor(rows);
      for (T row : rows) {
        table.write(
            columns.stream()
                .map(column -> BusinessTime.toExportValue(column.cell().apply(row)))
                .toList());
      }
      rows = readRows(cursor(rows.get(rows.size() - 1)), EXPORT_BATCH_SIZE);
    }
  }

  private List<FileColumn<T>> columnsFor(List<T> rows) {
    List<FileColumn<T>> columns = new ArrayList<>(exportColumns());
    orderIdExtractor()
        .ifPresent(
            order -> {
              Map<String, String> references =
                  orderNames.references(rows.stream().map(order).toList());
              columns.add(
                  new FileColumn<>("Order reference", row -> references.get(order.apply(row))));
            });
    columns.addAll(appendedColumns(rows));
    return columns;
  }
}
