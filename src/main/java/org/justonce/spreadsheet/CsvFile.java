package org.justonce.spreadsheet;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A CSV file. It offers one candidate table for each separator that the file may use. */
final class CsvFile implements RawTable.Source {

  /** The comma is last: in a file with one column it can be a decimal mark. */
  private static final List<Character> SEPARATORS = List.of('\t', '|', ';', ',');

  static final String SEPARATOR_HINT = "sep=";

  private final Path file;
  private final TextEncoding encoding;

  /** Detects the encoding from the content if {@code charset} is null. */
  CsvFile(Path file, Charset charset) throws IOException {
    this.file = file;
    this.encoding = TextEncoding.detect(file, charset);
  }

  @Override
  public List<RawTable> tables() throws IOException {
    try (BufferedReader reader = new BufferedReader(encoding.open(file))) {
      char[] start = new char[SEPARATOR_HINT.length() + 2];
      int length = Math.max(0, reader.read(start));
      String line = new String(start, 0, length);
      boolean hasSeparatorHint =
          line.regionMatches(true, 0, SEPARATOR_HINT, 0, SEPARATOR_HINT.length())
              && (length == start.length - 1 || (length > 0 && isLineEnd(start[length - 1])));
      return hasSeparatorHint
          ? List.of(table(start[SEPARATOR_HINT.length()], true))
          : SEPARATORS.stream().map(separator -> table(separator, false)).toList();
    }
  }

  private static boolean isLineEnd(char character) {
    return character == '\r' || character == '\n';
  }

  /** Counts the lines that have any character. */
  private long countLines() throws IOException {
    long lines = 0;
    boolean isAtLineStart = true;
    char[] buffer = new char[1 << 14];
    try (Reader reader = encoding.open(file)) {
      for (int length = reader.read(buffer); length >= 0; length = reader.read(buffer)) {
        for (int i = 0; i < length; i++) {
          lines += isAtLineStart && !isLineEnd(buffer[i]) ? 1 : 0;
          isAtLineStart = isLineEnd(buffer[i]);
        }
      }
    }
    return lines;
  }

  private RawTable table(char separator, boolean hasSeparatorHint) {
    return new RawTable() {
      @Override
      public String displayName() {
        return "CSV, %s, %s".formatted(encoding.charset().displayName(), nameOf(separator));
      }

      @Override
      public Optional<Character> separator() {
        return Optional.of(separator);
      }

      @Override
      public long maxRowCount() throws IOException {
        return countLines();
      }

      @Override
      public Rows open() throws IOException {
        Reader reader = encoding.open(file);
        // Excel does not show the separator hint as a row.
        CsvRows rows = new CsvRows(reader, separator, hasSeparatorHint ? 0 : 1);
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
