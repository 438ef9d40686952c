package org.justonce.spreadsheet;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.regex.Pattern;
import javax.xml.stream.XMLStreamReader;
import org.dhatim.fastexcel.reader.CellRangeAddress;

/**
 * The merged areas and the hidden rows and columns of a sheet. {@link XlsxCheck} collects them in
 * advance, because fastexcel does not expose them and the XML lists merged areas after the rows.
 */
final class SheetLayout {
  private static final Pattern AREA =
      Pattern.compile("(?i)\\$?[A-Z]{1,3}\\$?[1-9][0-9]{0,6}(:\\$?[A-Z]{1,3}\\$?[1-9][0-9]{0,6})?");
  private static final Pattern ZERO = Pattern.compile("0+(\\.0*)?");

  private final List<CellRangeAddress> mergedAreas = new ArrayList<>();
  private final BitSet hiddenRows = new BitSet();
  private final BitSet hiddenColumns = new BitSet();
  private int rowCount;

  void readMergeCell(XMLStreamReader xml) {
    String area = xml.getAttributeValue(null, "ref");
    if (area == null || !AREA.matcher(area).matches()) {
      throw XlsxCheck.damagedFileError();
    }
    mergedAreas.add(CellRangeAddress.valueOf(area));
  }

  /** The index counts {@code row} elements from 0, regardless of their row numbers. */
  void readRow(XMLStreamReader xml, int index) {
    rowCount = index + 1;
    if (isHidden(xml, "ht")) {
      hiddenRows.set(index);
    }
  }

  void readCol(XMLStreamReader xml) {
    if (isHidden(xml, "width")) {
      hiddenColumns.set(Math.max(0, columnNumber(xml, "min") - 1), columnNumber(xml, "max"));
    }
  }

  private static int columnNumber(XMLStreamReader xml, String attribute) {
    return Math.min(
        Limits.MAX_COLUMNS + 1, Integer.parseInt(xml.getAttributeValue(null, attribute)));
  }

  /** Filters and collapsed groups also set the {@code hidden} attribute. */
  private static boolean isHidden(XMLStreamReader xml, String sizeAttribute) {
    String hidden = xml.getAttributeValue(null, "hidden");
    String size = xml.getAttributeValue(null, sizeAttribute);
    return "1".equals(hidden)
        || "true".equals(hidden)
        || (size != null && ZERO.matcher(size).matches());
  }

  int rowCount() {
    return rowCount;
  }

  List<CellRangeAddress> mergedAreas() {
    return mergedAreas;
  }

  boolean hidesRow(int index) {
    return hiddenRows.get(index);
  }

  boolean hidesColumn(int index) {
    return hiddenColumns.get(index);
  }
}
