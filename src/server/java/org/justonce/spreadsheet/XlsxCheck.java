package org.justonce.spreadsheet;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.justonce.spreadsheet.TableProblem.Code;

/**
 * Validates an xlsx file before fastexcel reads it, and collects each {@link SheetLayout}.
 * Unchecked, fastexcel would spend unbounded memory and time on a cell in column {@code ZZZZZZ}, a
 * huge shared string index or many array formulas.
 */
final class XlsxCheck {

  private static final int MAX_SHARED_STRINGS = 2 * Limits.MAX_ROWS + 100_000;
  private static final int MAX_ARRAY_FORMULAS = 1_000;
  private static final int MAX_MERGED_AREAS = 1_000_000;
  private static final int MAX_COLUMN_LETTERS = 3;

  /** A format is parsed again for each of its cells. Excel allows 255 characters. */
  private static final int MAX_FORMAT_LENGTH = 1_000;

  private final XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
  private final Map<String, SheetLayout> layoutsByPart = new HashMap<>();
  private final Map<String, String> partsBySheetId = new HashMap<>();
  private long unzippedBytes;
  private int mergedAreas;
  private int sharedStrings;
  private int maxStringIndex = -1;
  private int arrayFormulas;
  private boolean hasStyles;
  private boolean needsRepair;

  private XlsxCheck() {
    factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
  }

  /** Throws {@link TableException} if the file is too large or malformed. */
  static XlsxCheck check(ZipFile zip) throws IOException {
    XlsxCheck check = new XlsxCheck();
    for (ZipEntry part : parts(zip)) {
      try (InputStream bytes = check.new SizeLimitedStream(zip.getInputStream(part))) {
        check.read("/" + part.getName(), check.factory.createXMLStreamReader(bytes));
      } catch (XMLStreamException | IllegalArgumentException | IndexOutOfBoundsException e) {
        throw damagedFileError();
      }
    }
    if (check.maxStringIndex >= check.sharedStrings) {
      throw damagedFileError();
    }
    return check;
  }

  /** The zip entries that fastexcel may read. */
  static List<? extends ZipEntry> parts(ZipFile zip) {
    return zip.stream()
        .filter(part -> part.getName().endsWith(".xml") || part.getName().endsWith(".rels"))
        .toList();
  }

  boolean hasStyles() {
    return hasStyles;
  }

  boolean needsRepair() {
    return needsRepair;
  }

  /** The layout of the sheet with this relationship id. */
  SheetLayout layoutOf(String sheetId) {
    SheetLayout layout = layoutsByPart.get(partsBySheetId.get(sheetId));
    if (layout == null) {
      throw damagedFileError();
    }
    return layout;
  }

  static TableException damagedFileError() {
    return new TableException(
        Code.DAMAGED,
        "The file is damaged or not whole. Open it in a spreadsheet, save it, and send it again.");
  }

  private void read(String part, XMLStreamReader xml) throws XMLStreamException {
    SheetLayout layout = new SheetLayout();
    layoutsByPart.put(part.toLowerCase(Locale.ROOT), layout);
    boolean isSharedString = false;
    boolean isNumber = false;
    int row = 0;
    while (xml.hasNext()) {
      if (xml.next() != XMLStreamReader.START_ELEMENT) {
        continue;
      }
      switch (xml.getLocalName()) {
        case "styleSheet" -> hasStyles = true;
        case "si" ->
            requireAtMost(++sharedStrings, MAX_SHARED_STRINGS, "too many texts. Save it as CSV.");
        case "Relationship" -> recordSheetPart(part, xml);
        case "row" -> layout.readRow(xml, row++);
        case "col" -> layout.readCol(xml);
        case "mergeCell" -> {
          requireAtMost(
              ++mergedAreas, MAX_MERGED_AREAS, "more than 1,000,000 merged cells. Split it.");
          layout.readMergeCell(xml);
        }
        case "numFmt" ->
            requireAtMost(
                Objects.toString(xml.getAttributeValue(null, "formatCode"), "").length(),
                MAX_FORMAT_LENGTH,
                "a number format that is too long. Save it as CSV.");
        case "f" -> countFormula(xml);
        case "c" -> {
          isSharedString = checkCell(xml, row);
          isNumber = XlsxRepair.isNumber(xml.getAttributeValue(null, "t"));
          needsRepair |= "".equals(xml.getAttributeValue(null, "s"));
        }
        case "v" -> {
          if (isSharedString) {
            maxStringIndex = Math.max(maxStringIndex, parseStringIndex(xml.getElementText()));
          } else if (isNumber) {
            needsRepair |= xml.getElementText().isEmpty();
          }
        }
        default -> {
          // Other elements need no check.
        }
      }
    }
  }

  private void recordSheetPart(String part, XMLStreamReader xml) {
    String type = xml.getAttributeValue(null, "Type");
    String target = xml.getAttributeValue(null, "Target");
    if (type != null && type.endsWith("sheet") && target != null) {
      String folder = target.startsWith("/") ? "" : part.replaceFirst("_rels/.*", "");
      partsBySheetId.put(
          xml.getAttributeValue(null, "Id"), (folder + target).toLowerCase(Locale.ROOT));
    }
  }

  private void countFormula(XMLStreamReader xml) {
    if ("array".equals(xml.getAttributeValue(null, "t"))) {
      requireAtMost(++arrayFormulas, MAX_ARRAY_FORMULAS, "too many formulas. Save it as CSV.");
    }
  }

  private static void requireAtMost(int count, int max, String message) {
    if (count > max) {
      throw new TableException(Code.TOO_LARGE, "The file has " + message);
    }
  }

  /** Validates a cell element, and returns whether its value is an index of a shared string. */
  private static boolean checkCell(XMLStreamReader xml, int row) {
    String address = xml.getAttributeValue(null, "r");
    if (address != null
        && address.chars().filter(Character::isLetter).count() > MAX_COLUMN_LETTERS) {
      throw Limits.tooManyColumns(row);
    }
    String type = xml.getAttributeValue(null, "t");
    if ("d".equals(type)) {
      throw new TableException(
          Code.OTHER_KIND,
          "The file is a \"Strict Open XML\" workbook. Save it as an ordinary .xlsx workbook.");
    }
    return "s".equals(type);
  }

  private static int parseStringIndex(String text) {
    try {
      return text.isEmpty() ? -1 : Integer.parseUnsignedInt(text.strip());
    } catch (NumberFormatException e) {
      throw damagedFileError();
    }
  }

  /** Enforces the limit on the total unzipped size of all parts. */
  private final class SizeLimitedStream extends FilterInputStream {

    SizeLimitedStream(InputStream part) {
      super(part);
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
      int count = super.read(bytes, offset, length);
      unzippedBytes += Math.max(0, count);
      if (unzippedBytes > Limits.MAX_BYTES) {
        throw new TableException(
            Code.TOO_LARGE,
            "Unpacked, the file has more than 100 MB. Split it, or save it as CSV.");
      }
      return count;
    }
  }
}
