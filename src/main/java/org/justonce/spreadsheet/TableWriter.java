package org.justonce.spreadsheet;

import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;

/**
 * Writes a table row by row; close it to complete the file. {@link TableReader} gives back the same
 * texts, but for blanks at their ends, which are left out. Spreadsheets do not calculate them.
 *
 * <p>In xlsx a text like {@code 00123} stays one when the file is opened and saved. In CSV a
 * spreadsheet takes it for a number.
 */
public interface TableWriter extends Closeable {

  /**
   * Writes a row; the first one is the header.
   *
   * @param cells {@link String}, {@link Long}, {@link Integer}, {@link BigDecimal}, {@link
   *     java.time.LocalDate} or {@link java.time.OffsetDateTime}, or null for an empty cell. Days
   *     and times are dates in xlsx, without their offset, and texts as RFC 3339 has them in CSV
   */
  void write(List<?> cells) throws IOException;

  /**
   * CSV as spreadsheets of that language read it: where the decimal mark is a comma, cells are
   * separated with semicolons.
   *
   * @param out is closed with the writer
   */
  static TableWriter csv(OutputStream out, Locale language) throws IOException {
    return new CsvWriter(out, language);
  }

  /**
   * An xlsx file with one sheet.
   *
   * @param out is closed with the writer
   * @param sheet its name
   */
  static TableWriter xlsx(OutputStream out, String sheet) {
    return new XlsxWriter(out, sheet);
  }
}
