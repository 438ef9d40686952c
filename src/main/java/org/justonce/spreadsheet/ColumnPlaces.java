package org.justonce.spreadsheet;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.justonce.spreadsheet.Column.Fit;
import org.justonce.spreadsheet.TableProblem.Code;

/** Finds the columns among the titles of a row. It takes one only where no other can be meant. */
final class ColumnPlaces {
  private final RawRow titles;
  private final List<Column> columns;
  private final Map<String, String> chosen;
  private final Map<String, Integer> places = new LinkedHashMap<>();
  private final List<TableProblem> doubts = new ArrayList<>();
  private final List<Column> missing = new ArrayList<>();

  /** With what is chosen as in {@link TableChoices#titles()}. */
  ColumnPlaces(RawRow titles, List<Column> columns, Map<String, String> chosen) {
    this.titles = titles;
    this.columns = columns;
    this.chosen = chosen;
    for (Column column : columns) {
      String wish = chosen.get(column.key());
      if (wish == null) {
        findByName(column);
      } else if (wish.equals(TableChoices.NO_COLUMN)) {
        take(column, List.of());
      } else {
        findChosen(column, wish);
      }
    }
  }

  private void findChosen(Column column, String wish) {
    List<Integer> found = where(title -> isSame(title, wish));
    if (found.isEmpty() && !column.required()) {
      doubt(
          Code.MISSING_COLUMN,
          wish,
          "No column has the title %s, which is mapped to %s."
              .formatted(TableProblem.quoted(wish), column.key()));
    }
    take(column, found);
  }

  private void findByName(Column column) {
    List<Integer> named = fitting(column, Fit.NAME);
    // beside "SKU", an "article number" is another number
    List<Integer> byKey =
        named.stream().filter(place -> Column.plain(title(place)).equals(column.key())).toList();
    if (!named.isEmpty()) {
      take(column, column.required() && !byKey.isEmpty() ? byKey : named);
      return;
    }
    List<Integer> unclear =
        fitting(column, Fit.UNCLEAR).stream()
            .filter(
                place -> columns.stream().noneMatch(other -> other.fit(title(place)) == Fit.NAME))
            .toList();
    if (unclear.isEmpty()) {
      take(column, fitting(column, Fit.LOOSE_NAME));
    } else {
      doubt(
          Code.UNCLEAR_COLUMN,
          title(unclear.get(0)),
          "%s may not be the %s that is meant here. Map %2$s to this or another column (%2$sColumn=…), or to none (%2$sColumn=-)."
              .formatted(listed(unclear), column.key()));
    }
  }

  private void take(Column column, List<Integer> found) {
    if (found.size() == 1) {
      places.put(column.key(), found.get(0));
    } else if (!found.isEmpty()) {
      doubt(
          Code.DOUBLE_COLUMN,
          title(found.get(1)),
          "Each of %s can be the %s. Map %2$s to one of them (%2$sColumn=…), or rename the others."
              .formatted(listed(found), column.key()));
    } else if (column.required()) {
      missing.add(column);
    }
  }

  private List<Integer> fitting(Column column, Fit fit) {
    return where(
        title ->
            column.fit(title) == fit
                && (column.required()
                    || chosen.values().stream().noneMatch(wish -> isSame(title, wish))));
  }

  private static boolean isSame(String title, String wish) {
    return inOneLine(title).equalsIgnoreCase(inOneLine(wish));
  }

  private static String inOneLine(String text) {
    return Blanks.usual(text).replaceAll("\\s+", " ");
  }

  private List<Integer> where(Predicate<String> test) {
    return IntStream.range(0, titles.cells().size())
        .filter(place -> test.test(title(place)))
        .boxed()
        .toList();
  }

  private String title(int place) {
    return titles.cell(place).text();
  }

  private String listed(List<Integer> found) {
    return found.stream()
        .map(this::title)
        .map(TableProblem::quoted)
        .collect(Collectors.joining(", "));
  }

  private void doubt(Code code, String title, String detail) {
    doubts.add(new TableProblem(code, titles.number(), title, detail));
  }

  /** By key, from 0. */
  Map<String, Integer> places() {
    return places;
  }

  /** Whether each required column has at least a candidate. */
  boolean isHeader() {
    return missing.isEmpty();
  }

  /** Why no rows can be read by these titles. */
  List<TableProblem> problems() {
    if (isHeader()) {
      return doubts;
    }
    String key = missing.get(0).key();
    return List.of(
        new TableProblem(
            Code.MISSING_COLUMN,
            titles.number(),
            "",
            "No row has the title %s. Found here: %s. Map %s to its column (%3$sColumn=…), or write the title above it."
                .formatted(
                    TableProblem.quoted(chosen.getOrDefault(key, key)),
                    listed(where(title -> !title.isEmpty()).stream().limit(20).toList()),
                    key)));
  }
}
