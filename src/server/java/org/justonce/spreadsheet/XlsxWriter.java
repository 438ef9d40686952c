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

/** Writes an xlsx file. Strings get the text format, so spreadsheets do not convert them. */
final class XlsxWriter implements TableWriter {

  private static final int ROWS_PER_FLUSH = 500;

  /** Spreadsheets round longer numbers, so such numbers are written as strings. */
  private static final int MAX_DIGITS = 15;

  private static final int MAX_COLUMN_CHARS = 60;

  private static final int PADDING_CHARS = 3;
  private static final String TEXT_FORMAT = "@";

  /** Matches the underscore of text that would be mistaken for an escape like {@code _x000D_}. */
  private static final Pattern ESCAPE = Pattern.compile("_(?=x[0-9A-Fa-f]{4}_)");

  private final OutputStream out;
  private final Workbook workbook;
  private final Worksheet sheet;
  private final Map<Integer, Integer> widths = new HashMap<>();
  private int row;

  XlsxWriter(OutputStream out, String sheetName) {
    this.out = out;
    this.workbook = new Workbook(out, "Justonce", null);
    this.sheet = workbook.newWorksheet(sheetName);
    sheet.freezePane(0, 1);
  }

  @Override
  public void write(List<?> cells) throws IOException {
    if (row == Worksheet.MAX_ROWS) {
      throw new TooManyRowsException(Worksheet.MAX_ROWS);
    }
    for (int column = 0; column < cells.size(); column++) {
      Object cell = cells.get(column);
      if (row < ROWS_PER_FLUSH) {
        widen(column, cell);
      }
      if (cell instanceof Number number && fitsWithoutRounding(number)) {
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
        String text = ESCAPE.matcher(Whitespace.strip(cell.toString())).replaceAll("_x005F_");
        sheet.inlineString(row, column, text);
        sheet.style(row, column).format(TEXT_FORMAT).set();
      }
    }
    row++;
    if (row % ROWS_PER_FLUSH == 0) {
      sheet.flush();
    }
  }

  /** Widens the column, because a number or date that does not fit is displayed as ####. */
  private void widen(int column, Object cell) {
    int characters =
        Math.min(cell == null ? 0 : cell.toString().length(), MAX_COLUMN_CHARS - PADDING_CHARS)
            + PADDING_CHARS;
    sheet.width(column, widths.merge(column, characters, Math::max));
  }

  private static boolean fitsWithoutRounding(Number number) {
    return new BigDecimal(number.toString()).precision() <= MAX_DIGITS;
  }

  @Override
  public void close() throws IOException {
    workbook.close();
    out.close();
  }
}
