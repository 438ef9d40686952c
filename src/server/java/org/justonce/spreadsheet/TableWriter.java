package org.justonce.spreadsheet;

import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;

/**
 * Writes a table row by row; closing the writer completes the file and closes its stream. {@link
 * TableReader} reads strings back unchanged except for surrounding whitespace. No string becomes a
 * formula.
 *
 * <p>In xlsx, {@code 00123} stays a string when the file is opened and saved. In CSV, spreadsheet
 * programs convert it to a number.
 */
public interface TableWriter extends Closeable {

  /**
   * Writes a row; the first one is the header.
   *
   * @param cells {@link String}, {@link Long}, {@link Integer}, {@link BigDecimal}, {@link
   *     java.time.LocalDate} or {@link java.time.OffsetDateTime}, or null for an empty cell. Dates
   *     and times become date cells without an offset in xlsx, and RFC 3339 strings in CSV
   */
  void write(List<?> cells) throws IOException;

  /** Creates a CSV writer. If the language has a decimal comma, the separator is a semicolon. */
  static TableWriter csv(OutputStream out, Locale language) throws IOException {
    return new CsvWriter(out, language);
  }

  /** Creates a writer for an xlsx file with one sheet of the given name. */
  static TableWriter xlsx(OutputStream out, String sheet) {
    return new XlsxWriter(out, sheet);
  }
}
