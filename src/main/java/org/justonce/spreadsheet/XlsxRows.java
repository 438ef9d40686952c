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

  /** How characters are written that XML does not have, or not everywhere. */
  private static final Pattern ESCAPE = Pattern.compile("_x([0-9A-Fa-f]{4})_");

  private final Stream<Row> stream;
  private final Iterator<Row> rows;
  private final SheetLayout layout;
  private final MergedCells merged;
  private int index;
  private int number;

  XlsxRows(Stream<Row> stream, SheetLayout layout) {
    this.stream = stream;
    this.rows = stream.iterator();
    this.layout = layout;
    this.merged = new MergedCells(layout.merged());
  }

  /** The library throws all kinds of exceptions for what no spreadsheet writes. */
  @Override
  public RawRow next() {
    try {
      return rows.hasNext() ? row(rows.next()) : null;
    } catch (TableException e) {
      throw e;
    } catch (RuntimeException e) {
      throw XlsxCheck.damaged();
    }
  }

  /** The file can leave out the number of a row. */
  private RawRow row(Row row) {
    number = Math.max(number + 1, row.getRowNum());
    List<RawCell> cells = new ArrayList<>();
    for (int column = 0; column < row.getCellCount(); column++) {
      RawCell cell = row.hasCell(column) ? cell(row.getCell(column)) : RawCell.EMPTY;
      if (!cell.isEmpty()) {
        if (column >= Limits.COLUMNS) {
          throw Limits.tooManyColumns(number);
        }
        while (cells.size() < column) {
          cells.add(RawCell.EMPTY);
        }
        cells.add(cell);
      }
    }
    return merged.over(new RawRow(number, cells, List.of(), layout.hidesRow(index++)));
  }

  private RawCell cell(Cell cell) {
    String value = cell.getRawValue();
    if (value == null || value.isEmpty()) {
      boolean lacksResult = cell.getType() == CellType.FORMULA && value == null;
      return lacksResult ? new RawCell("", RawCell.Kind.NO_RESULT) : RawCell.EMPTY;
    }
    if (value.length() > Limits.CHARACTERS) {
      throw Limits.tooLongText(number);
    }
    if (cell.getValue() instanceof Boolean truth) {
      return RawCell.text(truth ? "TRUE" : "FALSE");
    }
    if (cell.getValue() instanceof Number) {
      return NumberFormats.cell(value, cell.getDataFormatId(), cell.getDataFormatString());
    }
    if (cell.getType() == CellType.ERROR
        || (cell.getType() == CellType.FORMULA && CsvText.isError(value))) {
      return new RawCell(value, RawCell.Kind.ERROR);
    }
    return RawCell.text(unescaped(value));
  }

  private static String unescaped(String text) {
    return text.contains("_x")
        ? ESCAPE
            .matcher(text)
            .replaceAll(
                found ->
                    Matcher.quoteReplacement(
                        String.valueOf((char) Integer.parseInt(found.group(1), 16))))
        : text;
  }

  @Override
  public void close() {
    stream.close();
  }
}
