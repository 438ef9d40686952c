package org.justonce.spreadsheet;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.dhatim.fastexcel.reader.CellAddress;
import org.justonce.spreadsheet.Column.Fit;
import org.justonce.spreadsheet.TableProblem.Code;

/** Finds the columns among the titles of a row. It takes one only where no other can be meant. */
final class ColumnPlaces {
  private static final Pattern POSITION = Pattern.compile("(.*?) ?@([A-Za-z]{1,2})");

  private final RawRow titles;
  private final List<String> inOneLine;
  private final List<Column> columns;
  private final Map<String, String> chosen;
  private final Map<String, List<Integer>> mapped = new HashMap<>();
  private final Map<String, Integer> places = new LinkedHashMap<>();
  private final List<TableProblem> doubts = new ArrayList<>();
  private final List<Column> missing = new ArrayList<>();

  /** With what is chosen as in {@link TableChoices#titles()}. */
  ColumnPlaces(RawRow titles, List<Column> columns, Map<String, String> chosen) {
    this.titles = titles;
    this.columns = columns;
    this.chosen = chosen;
    this.inOneLine = titles.cells().stream().map(cell -> inOneLine(cell.text())).toList();
    for (Column column : columns) {
      if (chosen.containsKey(column.key())) {
        mapped.put(column.key(), meant(column, inOneLine(chosen.get(column.key()))));
      }
    }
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

  /** By its title, or else by its position: {@code Price@C}, or {@code @C}. */
  private List<Integer> meant(Column column, String wish) {
    List<Integer> titled = titled(wish);
    Matcher position = POSITION.matcher(wish);
    if (!titled.isEmpty() || !position.matches()) {
      return titled;
    }
    // each row has a column C, so only the title of a required column tells which is the header
    List<Integer> candidates =
        position.group(1).isEmpty()
            ? where(place -> !column.required() || column.fit(title(place)) != Fit.OTHER)
            : titled(position.group(1));
    return candidates.stream()
        .filter(place -> letter(place).equalsIgnoreCase(position.group(2)))
        .toList();
  }

  private void findChosen(Column column, String wish) {
    List<Integer> found = mapped.get(column.key());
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
          "Each of %s can be the %s. Map %2$s to one of them (such as %2$sColumn=%3$s), or rename the others."
              .formatted(listed(found), column.key(), label(found.get(0))));
    } else if (column.required()) {
      missing.add(column);
    }
  }

  /** Without the columns that are mapped to something else, unless that shares the only ones. */
  private List<Integer> fitting(Column column, Fit fit) {
    List<Integer> all = where(place -> column.fit(title(place)) == fit);
    List<Integer> free =
        all.stream().filter(place -> column.required() || mappedTo(place).isEmpty()).toList();
    return free.isEmpty()
        ? all.stream().filter(place -> mappedTo(place).stream().allMatch(Column::shares)).toList()
        : free;
  }

  private List<Column> mappedTo(int place) {
    return columns.stream()
        .filter(column -> mapped.getOrDefault(column.key(), List.of()).contains(place))
        .toList();
  }

  private List<Integer> titled(String title) {
    return where(place -> inOneLine.get(place).equalsIgnoreCase(title));
  }

  /** The title, with the position if the title alone does not tell the column. */
  private String label(int place) {
    String title = inOneLine.get(place);
    return title.isEmpty() || titled(title).size() > 1 ? title + "@" + letter(place) : title(place);
  }

  private static String letter(int place) {
    return CellAddress.convertNumToColString(place);
  }

  private static String inOneLine(String text) {
    return Blanks.usual(text).replaceAll("\\s+", " ");
  }

  private List<Integer> where(IntPredicate test) {
    return IntStream.range(0, titles.cells().size()).filter(test).boxed().toList();
  }

  private String title(int place) {
    return titles.cell(place).text();
  }

  private String listed(List<Integer> found) {
    return found.stream()
        .map(this::label)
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

  /** By key, what maps to the column that was taken. */
  Map<String, String> labels() {
    Map<String, String> labels = new LinkedHashMap<>();
    places.forEach((key, place) -> labels.put(key, label(place)));
    return labels;
  }

  /** The labels of the columns that have a title and were not taken. */
  List<String> ignored() {
    return where(place -> !title(place).isEmpty() && !places.containsValue(place)).stream()
        .map(this::label)
        .toList();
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
                    listed(where(place -> !title(place).isEmpty()).stream().limit(20).toList()),
                    key)));
  }
}
