package org.justonce.spreadsheet;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.justonce.spreadsheet.TableProblem.Code;

/**
 * Reads the table in a CSV or xlsx file row by row. A zip file is read as a workbook, and any other
 * as a {@link TextFile}, whose separator is the one that yields a header.
 *
 * <p>The header is the first row that has all required columns, and must be within the first 50
 * rows. In xlsx, the reader uses the chosen sheet or the only visible sheet with a header. Hidden
 * rows and columns are read with a warning, and formulas yield their saved result. A merged cell
 * has its value in each of its rows, but only in its first column.
 */
public final class TableReader {

  private static final byte[] ZIP_SIGNATURE = {'P', 'K', 3, 4};

  private TableReader() {}

  /**
   * Passes each non-empty row below the header to the consumer. If the header or sheet is missing
   * or ambiguous, the consumer receives that problem instead.
   *
   * @param file is not changed, and can be read again
   * @throws TableException if the file is unreadable or exceeds 100 MB (zipped or unzipped),
   *     1,000,000 rows, 200 columns or 32,767 characters in a cell; possibly after some rows
   */
  public static TableSummary read(
      Path file, TableChoices choices, List<Column> columns, RowConsumer consumer)
      throws IOException {
    try (RawTable.Source source = open(file, choices.encoding())) {
      List<RawTable> tables = source.tables();
      List<String> sheets =
          tables.stream()
              .filter(table -> table.separator().isEmpty())
              .map(RawTable::displayName)
              .toList();
      for (String sheet : source.hiddenSheets()) {
        String detail =
            "The sheet %s is hidden, and not read.".formatted(TableProblem.quoted(sheet));
        consumer.warn(new TableProblem(Code.HIDDEN_SHEET, 0, "", detail));
      }
      HeaderSearch search = new HeaderSearch(columns, choices);
      Header header;
      try {
        header = search.withMergedTitles(search.findIn(tables));
      } catch (TableException e) {
        consumer.reject(e.problem());
        return new TableSummary(null, 0, Map.of(), Map.of(), List.of(), "", sheets, 0);
      }
      List<TableProblem> problems = header.mapping().problems();
      problems.forEach(consumer::reject);
      return new TableSummary(
          header.table().displayName(),
          header.titles().number(),
          header.columns(),
          header.mapping().labels(),
          List.copyOf(header.mapping().ignoredIndexes().keySet()),
          header.textAbove(),
          sheets,
          problems.isEmpty() ? readDataRows(header, consumer) : 0);
    }
  }

  /**
   * The file's size in bytes, after unzipping if it is a workbook. It indicates the cost of
   * reading, and is itself cheap: it comes from the directory of the zip file.
   */
  public static long unpackedSize(Path file) {
    long size = file.toFile().length();
    try (ZipFile zip = new ZipFile(file.toFile(), ISO_8859_1)) {
      return Math.max(size, XlsxCheck.parts(zip).stream().mapToLong(ZipEntry::getSize).sum());
    } catch (IOException | IllegalArgumentException notAZipFile) {
      return size;
    }
  }

  private static RawTable.Source open(Path file, Charset encoding) throws IOException {
    if (Files.size(file) > Limits.MAX_BYTES) {
      throw new TableException(Code.TOO_LARGE, "The file has more than 100 MB. Split it.");
    }
    return isZip(file) ? XlsxFile.open(file) : new CsvFile(TextFile.of(file, encoding));
  }

  private static boolean isZip(Path file) throws IOException {
    try (InputStream bytes = Files.newInputStream(file)) {
      return Arrays.equals(bytes.readNBytes(ZIP_SIGNATURE.length), ZIP_SIGNATURE);
    }
  }

  private static int readDataRows(Header header, RowConsumer consumer) throws IOException {
    if (header.table().maxRowCount() > Limits.MAX_ROWS + 1) {
      // Counting rows is far cheaper than reading them, so a file with too many is rejected first.
      forEachDataRow(header, row -> {});
    }
    header.hiddenColumnWarnings().forEach(consumer::warn);
    return forEachDataRow(header, row -> header.read(row, consumer));
  }

  private static int forEachDataRow(Header header, Consumer<RawRow> action) throws IOException {
    int count = 0;
    try (RawTable.Rows rows = header.table().open()) {
      for (RawRow row = rows.next(); row != null; row = rows.next()) {
        if (row.number() > header.titles().number() && !row.isEmpty()) {
          if (++count > Limits.MAX_ROWS) {
            throw new TableException(
                Code.TOO_LARGE, row.number(), "The file has more than 1,000,000 rows. Split it.");
          }
          action.accept(row);
        }
      }
    }
    return count;
  }
}
