package org.justonce.spreadsheet;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.regex.Pattern;
import javax.xml.stream.XMLStreamReader;
import org.dhatim.fastexcel.reader.CellRangeAddress;

/**
 * What a sheet merges and hides. The library does not tell it, and the merged areas stand behind
 * the rows, so {@link XlsxCheck} collects it beforehand.
 */
final class SheetLayout {
  private static final Pattern AREA =
      Pattern.compile("(?i)\\$?[A-Z]{1,3}\\$?[1-9][0-9]{0,6}(:\\$?[A-Z]{1,3}\\$?[1-9][0-9]{0,6})?");
  private static final Pattern ZERO = Pattern.compile("0+(\\.0*)?");

  private final List<CellRangeAddress> merged = new ArrayList<>();
  private final BitSet hiddenRows = new BitSet();
  private final BitSet hiddenColumns = new BitSet();

  /** Notes a {@code mergeCell} element. */
  void merge(XMLStreamReader xml) {
    String area = xml.getAttributeValue(null, "ref");
    if (area == null || !AREA.matcher(area).matches()) {
      throw XlsxCheck.damaged();
    }
    merged.add(CellRangeAddress.valueOf(area));
  }

  /** Notes a {@code row} element; the index counts these from 0, whatever their numbers. */
  void row(XMLStreamReader xml, int index) {
    if (isHidden(xml, "ht")) {
      hiddenRows.set(index);
    }
  }

  /** Notes a {@code col} element. */
  void columns(XMLStreamReader xml) {
    if (isHidden(xml, "width")) {
      hiddenColumns.set(Math.max(0, column(xml, "min") - 1), column(xml, "max"));
    }
  }

  private static int column(XMLStreamReader xml, String attribute) {
    return Math.min(Limits.COLUMNS + 1, Integer.parseInt(xml.getAttributeValue(null, attribute)));
  }

  /** What a filter or a collapsed group hides has the same attribute. */
  private static boolean isHidden(XMLStreamReader xml, String sizeAttribute) {
    String hidden = xml.getAttributeValue(null, "hidden");
    String size = xml.getAttributeValue(null, sizeAttribute);
    return "1".equals(hidden)
        || "true".equals(hidden)
        || (size != null && ZERO.matcher(size).matches());
  }

  List<CellRangeAddress> merged() {
    return merged;
  }

  boolean hidesRow(int index) {
    return hiddenRows.get(index);
  }

  boolean hidesColumn(int place) {
    return hiddenColumns.get(place);
  }
}
