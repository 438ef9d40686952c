package org.justonce.spreadsheet;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.justonce.spreadsheet.TableProblem.Code;

/**
 * Reads an xlsx file through before the library does: it takes as much memory and time as the file
 * says, for a cell in the column {@code ZZZZZZ}, for the two billionth text, for each formula of
 * many cells. On the way it collects the {@link SheetLayout} of each sheet.
 */
final class XlsxCheck {

  private static final int MOST_TEXTS = 2 * Limits.ROWS + 100_000;
  private static final int MOST_ARRAY_FORMULAS = 1_000;
  private static final int MOST_MERGED = 1_000_000;
  private static final int LETTERS_OF_A_COLUMN = 3;

  private final XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
  private final Map<String, SheetLayout> layoutsByPart = new HashMap<>();
  private final Map<String, String> partsBySheetId = new HashMap<>();
  private long unpacked;
  private int merged;
  private int texts;
  private int lastText = -1;
  private int arrayFormulas;
  private boolean hasStyles;
  private boolean needsRepair;

  private XlsxCheck() {
    factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
  }

  /**
   * Checks a file.
   *
   * @throws TableException if it is too large, or not as spreadsheets write it
   */
  static XlsxCheck check(ZipFile zip) throws IOException {
    XlsxCheck check = new XlsxCheck();
    for (ZipEntry part : parts(zip)) {
      try (InputStream bytes = check.new Counted(zip.getInputStream(part))) {
        check.read("/" + part.getName(), check.factory.createXMLStreamReader(bytes));
      } catch (XMLStreamException | IllegalArgumentException | IndexOutOfBoundsException e) {
        throw damaged();
      }
    }
    if (check.lastText >= check.texts) {
      throw damaged();
    }
    return check;
  }

  /** Those that the library may read. */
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
      throw damaged();
    }
    return layout;
  }

  /** The file is not whole, or no spreadsheet has written it. */
  static TableException damaged() {
    return new TableException(
        Code.DAMAGED,
        "The file is damaged or not whole. Open it in a spreadsheet, save it, and send it again.");
  }

  private void read(String part, XMLStreamReader xml) throws XMLStreamException {
    SheetLayout layout = new SheetLayout();
    layoutsByPart.put(part.toLowerCase(Locale.ROOT), layout);
    boolean isText = false;
    boolean isNumber = false;
    int row = 0;
    while (xml.hasNext()) {
      if (xml.next() != XMLStreamReader.START_ELEMENT) {
        continue;
      }
      switch (xml.getLocalName()) {
        case "styleSheet" -> hasStyles = true;
        case "si" -> countText();
        case "Relationship" -> noteSheet(part, xml);
        case "row" -> layout.row(xml, row++);
        case "col" -> layout.columns(xml);
        case "mergeCell" -> {
          countMerged();
          layout.merge(xml);
        }
        case "f" -> countFormula(xml);
        case "c" -> {
          isText = isText(xml, row);
          isNumber = XlsxRepair.isNumber(xml.getAttributeValue(null, "t"));
          needsRepair |= "".equals(xml.getAttributeValue(null, "s"));
        }
        case "v" -> {
          if (isText) {
            lastText = Math.max(lastText, number(xml.getElementText()));
          } else if (isNumber) {
            needsRepair |= xml.getElementText().isEmpty();
          }
        }
        default -> {
          // the library reads it, or nobody does
        }
      }
    }
  }

  private void noteSheet(String part, XMLStreamReader xml) {
    String type = xml.getAttributeValue(null, "Type");
    String target = xml.getAttributeValue(null, "Target");
    if (type != null && type.endsWith("sheet") && target != null) {
      String folder = target.startsWith("/") ? "" : part.replaceFirst("_rels/.*", "");
      partsBySheetId.put(
          xml.getAttributeValue(null, "Id"), (folder + target).toLowerCase(Locale.ROOT));
    }
  }

  private void countMerged() {
    if (++merged > MOST_MERGED) {
      throw new TableException(
          Code.TOO_LARGE, "The file has more than 1,000,000 merged cells. Split it.");
    }
  }

  private void countText() {
    if (++texts > MOST_TEXTS) {
      throw new TableException(Code.TOO_LARGE, "The file has too many texts. Save it as CSV.");
    }
  }

  private void countFormula(XMLStreamReader xml) {
    if ("array".equals(xml.getAttributeValue(null, "t")) && ++arrayFormulas > MOST_ARRAY_FORMULAS) {
      throw new TableException(Code.TOO_LARGE, "The file has too many formulas. Save it as CSV.");
    }
  }

  /** Whether the cell has the number of a text. */
  private static boolean isText(XMLStreamReader xml, int row) {
    String address = xml.getAttributeValue(null, "r");
    if (address != null
        && address.chars().filter(Character::isLetter).count() > LETTERS_OF_A_COLUMN) {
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

  private static int number(String text) {
    try {
      return text.isEmpty() ? -1 : Integer.parseUnsignedInt(text.strip());
    } catch (NumberFormatException e) {
      throw damaged();
    }
  }

  /** What is unpacked of all parts. */
  private final class Counted extends FilterInputStream {

    Counted(InputStream part) {
      super(part);
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
      int count = super.read(bytes, offset, length);
      unpacked += Math.max(0, count);
      if (unpacked > Limits.BYTES) {
        throw new TableException(
            Code.TOO_LARGE,
            "Unpacked, the file has more than 100 MB. Split it, or save it as CSV.");
      }
      return count;
    }
  }
}
