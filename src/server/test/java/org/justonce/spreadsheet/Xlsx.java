package org.justonce.spreadsheet;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Builds xlsx files for tests from XML fragments. */
public final class Xlsx {

  private static final String RELATION_PREFIX =
      "http://schemas.openxmlformats.org/officeDocument/2006/relationships/";

  private final Map<String, String> parts = new LinkedHashMap<>();
  private final StringBuilder sheets = new StringBuilder();
  private final StringBuilder relations = new StringBuilder();
  private int sheetCount;

  public Xlsx() {
    withPart(
        "[Content_Types].xml",
        "<Types>"
            + contentTypeOverride("/xl/workbook.xml", "sheet.main")
            + contentTypeOverride("/xl/sharedStrings.xml", "sharedStrings")
            + contentTypeOverride("/xl/styles.xml", "styles")
            + "</Types>");
    formats();
    withPart(
        "_rels/.rels",
        "<Relationships>"
            + relation("w", "officeDocument", "xl/workbook.xml")
            + "</Relationships>");
    relations.append(relation("t", "sharedStrings", "sharedStrings.xml"));
    relations.append(relation("s", "styles", "/xl/styles.xml"));
  }

  /** A workbook with one sheet: the header "sku, price", followed by the given XML rows. */
  public static Xlsx of(String rows) {
    return new Xlsx()
        .sheet(
            "Products", "", "<row r='1'>" + textCell("sku") + textCell("price") + "</row>" + rows);
  }

  /**
   * A sheet with rows such as {@code sku,price / A,1}. A row that begins with {@code ~} is hidden.
   *
   * @param merged areas such as {@code B2:B3}, with blanks between them; null for none
   */
  public static Xlsx grid(String rows, String merged) {
    StringBuilder xml = new StringBuilder("<worksheet><sheetData>");
    for (String row : rows.split(" / ", -1)) {
      xml.append(row.startsWith("~") ? "<row hidden='1'>" : "<row>");
      for (String cell : row.replace("~", "").split(",", -1)) {
        xml.append(cell.matches("[0-9]+") ? "<c><v>" + cell + "</v></c>" : textCell(cell));
      }
      xml.append("</row>");
    }
    xml.append("</sheetData><mergeCells>")
        .append(merged == null ? "" : merged.replaceAll("\\S+", "<mergeCell ref='$0'/>"));
    return of("").withPart("xl/worksheets/sheet1.xml", xml + "</mergeCells></worksheet>");
  }

  public static String textCell(String text) {
    return "<c t='inlineStr'><is><t>" + text + "</t></is></c>";
  }

  private static String contentTypeOverride(String part, String type) {
    return "<Override PartName='%s' ContentType='%s'/>"
        .formatted(
            part, "application/vnd.openxmlformats-officedocument.spreadsheetml." + type + "+xml");
  }

  private static String relation(String id, String type, String target) {
    return "<Relationship Id='%s' Type='%s' Target='%s'/>"
        .formatted(id, RELATION_PREFIX + type, target);
  }

  public final Xlsx withPart(String part, String content) {
    parts.put(part, content);
    return this;
  }

  public Xlsx sheet(String name, String attributes, String rows) {
    sheetCount++;
    sheets.append(
        "<sheet name='%s' sheetId='%d' %s r:id='r%2$d'/>".formatted(name, sheetCount, attributes));
    relations.append(
        relation("r" + sheetCount, "worksheet", "worksheets/sheet" + sheetCount + ".xml"));
    return withPart(
        "xl/worksheets/sheet" + sheetCount + ".xml",
        "<worksheet><sheetData>" + rows + "</sheetData></worksheet>");
  }

  Xlsx sharedStrings(String... items) {
    return withPart(
        "xl/sharedStrings.xml", "<sst><si>" + String.join("</si><si>", items) + "</si></sst>");
  }

  /** Defines number formats, which cells select with {@code s='1'}, {@code s='2'} and so on. */
  public final Xlsx formats(String... codes) {
    StringBuilder formats = new StringBuilder("<styleSheet><numFmts>");
    StringBuilder styles = new StringBuilder("</numFmts><cellStyleXfs><xf numFmtId='0'/>");
    styles.append("</cellStyleXfs><cellXfs><xf numFmtId='0'/>");
    for (int i = 0; i < codes.length; i++) {
      String code = codes[i].replace("\"", "&quot;");
      formats.append("<numFmt numFmtId='%d' formatCode=\"%s\"/>".formatted(164 + i, code));
      styles.append("<xf numFmtId='%d'/>".formatted(164 + i));
    }
    return withPart("xl/styles.xml", formats.append(styles) + "</cellXfs></styleSheet>");
  }

  public byte[] bytes() {
    withPart(
        "xl/workbook.xml",
        "<workbook xmlns:r='"
            + RELATION_PREFIX.replaceFirst("/$", "")
            + "'><sheets>"
            + sheets
            + "</sheets></workbook>");
    withPart("xl/_rels/workbook.xml.rels", "<Relationships>" + relations + "</Relationships>");
    return zip(parts);
  }

  static byte[] zip(Map<String, String> parts) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
      for (Map.Entry<String, String> part : parts.entrySet()) {
        zip.putNextEntry(new ZipEntry(part.getKey()));
        zip.write(part.getValue().getBytes(UTF_8));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }
}
