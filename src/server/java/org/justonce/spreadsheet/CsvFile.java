package org.justonce.spreadsheet;

import java.io.BufferedReader;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A CSV file. It offers one candidate table for each separator that the file may use. */
final class CsvFile implements RawTable.Source {

  /** The comma is last: in a file with one column it can be a decimal mark. */
  private static final List<Character> SEPARATORS = List.of('\t', '|', ';', ',');

  private static final String SEPARATOR_HINT = "sep=";

  private final TextFile text;

  CsvFile(TextFile text) {
    this.text = text;
  }

  @Override
  public List<RawTable> tables() throws IOException {
    try (BufferedReader reader = new BufferedReader(text.open())) {
      char[] start = new char[SEPARATOR_HINT.length() + 2];
      int length = Math.max(0, reader.read(start));
      String line = new String(start, 0, length);
      boolean hasSeparatorHint =
          line.regionMatches(true, 0, SEPARATOR_HINT, 0, SEPARATOR_HINT.length())
              && (length == start.length - 1
                  || (length > 0 && TextFile.isLineEnd(start[length - 1])));
      return hasSeparatorHint
          ? List.of(table(start[SEPARATOR_HINT.length()], true))
          : SEPARATORS.stream().map(separator -> table(separator, false)).toList();
    }
  }

  private RawTable table(char separator, boolean hasSeparatorHint) {
    return new RawTable() {
      @Override
      public String displayName() {
        return "CSV, %s, %s".formatted(text.charset().displayName(), nameOf(separator));
      }

      @Override
      public Optional<Character> separator() {
        return Optional.of(separator);
      }

      @Override
      public long maxRowCount() {
        return text.lineCount();
      }

      @Override
      public Rows open() throws IOException {
        // Excel does not show the separator hint as a row.
        CsvRows rows = new CsvRows(text.open(), separator, hasSeparatorHint ? 0 : 1);
        if (hasSeparatorHint) {
          rows.next();
        }
        return rows;
      }
    };
  }

  private static String nameOf(char separator) {
    return Stream.of("tab\t", "comma,", "semicolon;", "bar|")
        .filter(name -> name.endsWith(String.valueOf(separator)))
        .map(name -> name.substring(0, name.length() - 1))
        .findFirst()
        .orElse(String.valueOf(separator));
  }

  @Override
  public void close() {
    // each table has its own reader
  }
}
