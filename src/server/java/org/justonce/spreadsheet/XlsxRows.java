package org.justonce.spreadsheet;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.dhatim.fastexcel.reader.Cell;
import org.dhatim.fastexcel.reader.CellType;
import org.dhatim.fastexcel.reader.Row;

/** The rows of a sheet of an xlsx file. */
final class XlsxRows implements RawTable.Rows {

  /** Matches the xlsx escape for characters that XML does not allow, such as {@code _x000D_}. */
  private static final Pattern ESCAPE = Pattern.compile("_x([0-9A-Fa-f]{4})_");

  private final Stream<Row> stream;
  private final Iterator<Row> rows;
  private final SheetLayout layout;
  private final MergedCells mergedCells;
  private int rowIndex;
  private int rowNumber;

  XlsxRows(Stream<Row> stream, SheetLayout layout) {
    this.stream = stream;
    this.rows = stream.iterator();
    this.layout = layout;
    this.mergedCells = new MergedCells(layout.mergedAreas());
  }

  /** Reports a damaged file for any runtime exception, as fastexcel throws many different types. */
  @Override
  public RawRow next() {
    try {
      return rows.hasNext() ? row(rows.next()) : null;
    } catch (TableException e) {
      throw e;
    } catch (RuntimeException e) {
      throw XlsxCheck.damagedFileError();
    }
  }

  /** Converts a row. If the file omits the row number, the row follows the previous row. */
  private RawRow row(Row row) {
    rowNumber = Math.max(rowNumber + 1, row.getRowNum());
    List<RawCell> cells = new ArrayList<>();
    for (int column = 0; column < row.getCellCount(); column++) {
      RawCell cell = row.hasCell(column) ? cell(row.getCell(column)) : RawCell.EMPTY;
      if (!cell.isEmpty()) {
        if (column >= Limits.MAX_COLUMNS) {
          throw Limits.tooManyColumns(rowNumber);
        }
        while (cells.size() < column) {
          cells.add(RawCell.EMPTY);
        }
        cells.add(cell);
      }
    }
    return mergedCells.applyTo(
        new RawRow(rowNumber, cells, List.of(), layout.hidesRow(rowIndex++)));
  }

  private RawCell cell(Cell cell) {
    String value = cell.getRawValue();
    if (value == null || value.isEmpty()) {
      boolean lacksResult = cell.getType() == CellType.FORMULA && value == null;
      return lacksResult ? new RawCell("", RawCell.Kind.UNCALCULATED_FORMULA) : RawCell.EMPTY;
    }
    if (value.length() > Limits.MAX_CELL_LENGTH) {
      throw Limits.cellTooLong(rowNumber);
    }
    if (cell.getValue() instanceof Boolean flag) {
      return RawCell.text(flag ? "TRUE" : "FALSE");
    }
    if (cell.getValue() instanceof Number) {
      return NumberFormats.cell(value, cell.getDataFormatId(), cell.getDataFormatString());
    }
    if (cell.getType() == CellType.ERROR
        || (cell.getType() == CellType.FORMULA && CsvText.isFormulaError(value))) {
      return new RawCell(value, RawCell.Kind.ERROR);
    }
    return RawCell.text(unescaped(value));
  }

  private static String unescaped(String text) {
    return text.contains("_x")
        ? ESCAPE
            .matcher(text)
            .replaceAll(
                match ->
                    Matcher.quoteReplacement(
                        String.valueOf((char) Integer.parseInt(match.group(1), 16))))
        : text;
  }

  @Override
  public void close() {
    stream.close();
  }
}
