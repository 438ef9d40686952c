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
import org.justonce.spreadsheet.Column.TitleMatch;
import org.justonce.spreadsheet.TableProblem.Code;

/** Maps the caller's columns to the titles of a possible header row, and reports ambiguities. */
final class ColumnMapping {
  private static final Pattern POSITION = Pattern.compile("(.*?) ?@([A-Za-z]{1,2})");

  private final RawRow titles;
  private final List<String> singleLineTitles;
  private final List<Column> columns;
  private final Map<String, String> chosenTitles;
  private final Map<String, List<Integer>> chosenIndexes = new HashMap<>();
  private final Map<String, Integer> indexes = new LinkedHashMap<>();
  private final Map<String, Integer> ignoredIndexes = new LinkedHashMap<>();
  private final List<TableProblem> problems = new ArrayList<>();
  private final List<Column> missingColumns = new ArrayList<>();

  /** Maps the columns, preferring the user's choices ({@link TableChoices#titles()}). */
  ColumnMapping(RawRow titles, List<Column> columns, Map<String, String> chosenTitles) {
    this.titles = titles;
    this.columns = columns;
    this.chosenTitles = chosenTitles;
    this.singleLineTitles = titles.cells().stream().map(cell -> toSingleLine(cell.text())).toList();
    for (Column column : columns) {
      if (chosenTitles.containsKey(column.key())) {
        chosenIndexes.put(
            column.key(), resolveChoice(column, toSingleLine(chosenTitles.get(column.key()))));
      }
    }
    for (Column column : columns) {
      String choice = chosenTitles.get(column.key());
      if (choice == null) {
        findByName(column);
      } else if (choice.equals(TableChoices.NO_COLUMN)) {
        assign(column, List.of());
      } else {
        findChosen(column, choice);
      }
    }
  }

  /** Finds a chosen column by title, or else by position: {@code Price@C} or {@code @C}. */
  private List<Integer> resolveChoice(Column column, String choice) {
    List<Integer> titleMatches = indexesWithTitle(choice);
    Matcher position = POSITION.matcher(choice);
    if (!titleMatches.isEmpty() || !position.matches()) {
      return titleMatches;
    }
    // A position matches in any row, so a required column must also match by its title.
    List<Integer> candidates =
        position.group(1).isEmpty()
            ? indexesWhere(
                index -> !column.required() || column.match(title(index)) != TitleMatch.NONE)
            : indexesWithTitle(position.group(1));
    return candidates.stream()
        .filter(index -> letter(index).equalsIgnoreCase(position.group(2)))
        .toList();
  }

  private void findChosen(Column column, String choice) {
    List<Integer> matches = chosenIndexes.get(column.key());
    if (matches.isEmpty() && !column.required()) {
      addProblem(
          Code.MISSING_COLUMN,
          choice,
          "No column has the title %s, which is mapped to %s."
              .formatted(TableProblem.quoted(choice), column.key()));
    }
    assign(column, matches);
  }

  private void findByName(Column column) {
    List<Integer> nameMatches = matchingIndexes(column, TitleMatch.NAME);
    // A title equal to the key wins: next to "SKU", "article number" is a different number.
    List<Integer> byKey =
        nameMatches.stream()
            .filter(index -> Column.normalize(title(index)).equals(column.key()))
            .toList();
    if (!nameMatches.isEmpty()) {
      assign(column, column.required() && !byKey.isEmpty() ? byKey : nameMatches);
      return;
    }
    List<Integer> unclearMatches =
        matchingIndexes(column, TitleMatch.UNCLEAR).stream()
            .filter(
                index ->
                    columns.stream()
                        .noneMatch(other -> other.match(title(index)) == TitleMatch.NAME))
            .toList();
    if (unclearMatches.isEmpty()) {
      assign(column, matchingIndexes(column, TitleMatch.FALLBACK_NAME));
    } else {
      addProblem(
          Code.UNCLEAR_COLUMN,
          title(unclearMatches.get(0)),
          "%s may not be the %s that is meant here. Map %2$s to this or another column (%2$sColumn=…), or to none (%2$sColumn=-)."
              .formatted(quotedLabels(unclearMatches), column.key()));
    }
  }

  private void assign(Column column, List<Integer> matches) {
    if (matches.size() == 1) {
      indexes.put(column.key(), matches.get(0));
    } else if (!matches.isEmpty()) {
      addProblem(
          Code.DOUBLE_COLUMN,
          title(matches.get(1)),
          "Each of %s can be the %s. Map %2$s to one of them (such as %2$sColumn=%3$s), or rename the others."
              .formatted(quotedLabels(matches), column.key(), label(matches.get(0))));
    } else if (column.required()) {
      missingColumns.add(column);
    }
  }

  /**
   * Finds the matching titles. An optional column skips titles that the user mapped to another
   * column, unless there is no other match and that column is shareable.
   */
  private List<Integer> matchingIndexes(Column column, TitleMatch match) {
    List<Integer> all = indexesWhere(index -> column.match(title(index)) == match);
    List<Integer> unmapped =
        all.stream().filter(index -> column.required() || mappedTo(index).isEmpty()).toList();
    return unmapped.isEmpty()
        ? all.stream()
            .filter(index -> mappedTo(index).stream().allMatch(Column::shareable))
            .toList()
        : unmapped;
  }

  private List<Column> mappedTo(int index) {
    return columns.stream()
        .filter(column -> chosenIndexes.getOrDefault(column.key(), List.of()).contains(index))
        .toList();
  }

  private List<Integer> indexesWithTitle(String title) {
    return indexesWhere(index -> singleLineTitles.get(index).equalsIgnoreCase(title));
  }

  /** Returns the title, followed by its position if the title is empty or not unique. */
  private String label(int index) {
    String title = singleLineTitles.get(index);
    return title.isEmpty() || indexesWithTitle(title).size() > 1
        ? title + "@" + letter(index)
        : title(index);
  }

  private static String letter(int index) {
    return CellAddress.convertNumToColString(index);
  }

  private static String toSingleLine(String text) {
    return Whitespace.normalize(text).replaceAll("\\s+", " ");
  }

  private List<Integer> indexesWhere(IntPredicate test) {
    return IntStream.range(0, titles.cells().size()).filter(test).boxed().toList();
  }

  private String title(int index) {
    return titles.cell(index).text();
  }

  private String quotedLabels(List<Integer> matches) {
    return matches.stream()
        .map(this::label)
        .map(TableProblem::quoted)
        .collect(Collectors.joining(", "));
  }

  private void addProblem(Code code, String title, String detail) {
    problems.add(new TableProblem(code, titles.number(), title, detail));
  }

  /** The zero-based index of each mapped column, by column key. */
  Map<String, Integer> indexes() {
    return indexes;
  }

  boolean isNumeric(String key) {
    return columns.stream().anyMatch(column -> column.numeric() && column.key().equals(key));
  }

  /** The {@link #label} of each mapped column, by column key. */
  Map<String, String> labels() {
    Map<String, String> labels = new LinkedHashMap<>();
    indexes.forEach((key, index) -> labels.put(key, label(index)));
    return labels;
  }

  /** The index of each column that has a title but is not mapped, by {@link #label}. */
  Map<String, Integer> ignoredIndexes() {
    if (ignoredIndexes.isEmpty()) {
      indexesWhere(index -> !title(index).isEmpty() && !indexes.containsValue(index))
          .forEach(index -> ignoredIndexes.put(label(index), index));
    }
    return ignoredIndexes;
  }

  /** Whether each required column has at least a candidate. */
  boolean isHeader() {
    return missingColumns.isEmpty();
  }

  /** The problems that prevent reading the table with this header. */
  List<TableProblem> problems() {
    if (isHeader()) {
      return List.copyOf(problems);
    }
    String key = missingColumns.get(0).key();
    return List.of(
        titles.problem(
            Code.MISSING_COLUMN,
            "No row has the title %s. Found here: %s. Map %s to its column (%3$sColumn=…), or write the title above it.%4$s"
                .formatted(
                    TableProblem.quoted(chosenTitles.getOrDefault(key, key)),
                    quotedLabels(
                        indexesWhere(index -> !title(index).isEmpty()).stream().limit(20).toList()),
                    key,
                    indexes.isEmpty() ? " " + TableProblem.SUPPORTED_FORMATS : "")));
  }
}
