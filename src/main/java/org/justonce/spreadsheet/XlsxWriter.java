package org.justonce.spreadsheet;

import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;

/** An xlsx file. Its texts are in cells that are formatted as text. */
final class XlsxWriter implements TableWriter {

  /** So many rows are in memory. */
  private static final int FLUSHED = 500;

  /** Spreadsheets round longer numbers. As texts they stay as they are. */
  private static final int MOST_DIGITS = 15;

  /** Of a column, in characters. */
  private static final int WIDEST = 60;

  private static final int MARGIN = 3;
  private static final String TEXT = "@";

  /** A spreadsheet would take it for one character. */
  private static final Pattern ESCAPE = Pattern.compile("_(?=x[0-9A-Fa-f]{4}_)");

  private final OutputStream out;
  private final Workbook workbook;
  private final Worksheet sheet;
  private final Map<Integer, Integer> widths = new HashMap<>();
  private int row;

  XlsxWriter(OutputStream out, String name) {
    this.out = out;
    this.workbook = new Workbook(out, "Justonce", null);
    this.sheet = workbook.newWorksheet(name);
    sheet.freezePane(0, 1);
  }

  @Override
  public void write(List<?> cells) throws IOException {
    if (row == Worksheet.MAX_ROWS) {
      throw new TooManyRowsException(Worksheet.MAX_ROWS);
    }
    for (int column = 0; column < cells.size(); column++) {
      Object cell = cells.get(column);
      if (row < FLUSHED) {
        widen(column, cell);
      }
      if (cell instanceof Number number && isKeptBySpreadsheets(number)) {
        sheet.value(row, column, number);
        if (number instanceof BigDecimal decimal && decimal.scale() > 0) {
          sheet.style(row, column).format("0." + "0".repeat(decimal.scale())).set();
        }
      } else if (cell instanceof LocalDate day) {
        sheet.value(row, column, day);
        sheet.style(row, column).format("yyyy-mm-dd").set();
      } else if (cell instanceof OffsetDateTime time) {
        sheet.value(row, column, time.toLocalDateTime().truncatedTo(ChronoUnit.SECONDS));
        sheet.style(row, column).format("yyyy-mm-dd hh:mm:ss").set();
      } else if (cell != null) {
        String text = ESCAPE.matcher(Blanks.strip(cell.toString())).replaceAll("_x005F_");
        sheet.inlineString(row, column, text);
        sheet.style(row, column).format(TEXT).set();
      }
    }
    row++;
    if (row % FLUSHED == 0) {
      sheet.flush();
    }
  }

  /** A number or a date that does not fit would be shown as ####. */
  private void widen(int column, Object cell) {
    int characters =
        Math.min(cell == null ? 0 : cell.toString().length(), WIDEST - MARGIN) + MARGIN;
    sheet.width(column, widths.merge(column, characters, Math::max));
  }

  private static boolean isKeptBySpreadsheets(Number number) {
    return new BigDecimal(number.toString()).precision() <= MOST_DIGITS;
  }

  @Override
  public void close() throws IOException {
    workbook.close();
    out.close();
  }
}
