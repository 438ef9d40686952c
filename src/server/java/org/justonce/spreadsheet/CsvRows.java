package org.justonce.spreadsheet;

import java.io.FilterReader;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.apache.commons.csv.CSVException;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;
import org.justonce.spreadsheet.TableProblem.Code;

/** The rows of a CSV file, numbered as in a spreadsheet, where a row can have several lines. */
final class CsvRows implements RawTable.Rows {

  private final RowLimitingReader input;
  private final CSVParser parser;
  private final Iterator<CSVRecord> records;
  private int nextNumber;

  CsvRows(Reader reader, char separator, int firstNumber) throws IOException {
    nextNumber = firstNumber;
    input = new RowLimitingReader(reader);
    parser =
        CSVFormat.DEFAULT
            .builder()
            .setDelimiter(separator)
            .setIgnoreSurroundingSpaces(true)
            .setIgnoreEmptyLines(false)
            .get()
            .parse(input);
    records = parser.iterator();
  }

  @Override
  public RawRow next() throws IOException {
    int number = nextNumber++;
    input.beginRow();
    try {
      return records.hasNext() ? row(number, records.next()) : null;
    } catch (UncheckedIOException e) {
      if (e.getCause() instanceof CSVException) {
        throw input.hasEnded ? unclosedQuote(number) : textAfterClosingQuote(number);
      }
      throw e.getCause();
    } catch (RowTooLongException e) {
      throw unclosedQuote(number);
    }
  }

  private static RawRow row(int number, CSVRecord row) {
    if (row.size() > Limits.MAX_COLUMNS) {
      throw Limits.tooManyColumns(number);
    }
    List<RawCell> cells = new ArrayList<>(row.size());
    for (String cell : row) {
      if (cell.length() > Limits.MAX_CELL_LENGTH) {
        throw Limits.cellTooLong(number);
      }
      cells.add(CsvText.parse(cell.replace("\r\n", "\n")));
    }
    return new RawRow(number, cells);
  }

  private static TableException unclosedQuote(int number) {
    return new TableException(
        Code.QUOTES,
        number,
        "A quote opens here, and no quote closes the text. Add it, or delete the opening one.");
  }

  private static TableException textAfterClosingQuote(int number) {
    return new TableException(
        Code.QUOTES,
        number,
        "Text goes on behind a closing quote. A quote within a text is written twice.");
  }

  @Override
  public void close() throws IOException {
    parser.close();
  }

  private static final class RowTooLongException extends RuntimeException {

    private static final long serialVersionUID = 1L;
  }

  /** Limits the length of a row, so that an unclosed quote cannot exhaust the memory. */
  private static final class RowLimitingReader extends FilterReader {

    private static final int MAX_ROW_LENGTH = 2 * Limits.MAX_COLUMNS * Limits.MAX_CELL_LENGTH;

    private int rowLength;
    private boolean hasEnded;

    RowLimitingReader(Reader reader) {
      super(reader);
    }

    void beginRow() {
      rowLength = 0;
    }

    @Override
    public int read(char[] buffer, int offset, int length) throws IOException {
      int count = super.read(buffer, offset, length);
      hasEnded = count < 0;
      rowLength += Math.max(0, count);
      if (rowLength > MAX_ROW_LENGTH) {
        throw new RowTooLongException();
      }
      return count;
    }
  }
}
