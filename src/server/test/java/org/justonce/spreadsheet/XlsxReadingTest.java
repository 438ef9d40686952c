package org.justonce.spreadsheet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.justonce.spreadsheet.Xlsx.textCell;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests reading xlsx files. A result is "row sku|price|name", or "row PROBLEM_CODE column". */
class XlsxReadingTest {

  private static final String[] FORMATS = {
    "00000",
    "0.00",
    "dd/mm/yyyy",
    "#,##0.00\\ [$€-407];[Red]-#,##0.00\\ [$€-407]",
    "\"A-\"0000",
    "0%"
  };

  static Stream<Arguments> cells() {
    return Stream.of(
        Arguments.of("<c r='A2'><v>1290.0</v></c>", "1290"),
        Arguments.of("<c r='A2'><v>1.2E+11</v></c>", "120000000000"),
        Arguments.of("<c r='A2'><v>12.899999999999999</v></c>", "12.9"),
        Arguments.of("<c r='A2' s='1'><v>123</v></c>", "00123"),
        Arguments.of("<c r='A2' s='2'><v>12.9</v></c>", "12.9"),
        Arguments.of("<c r='A2' s='4'><v>12.9</v></c>", "12.9"),
        Arguments.of("<c r='A2' s='5'><v>12</v></c>", "A-0012"),
        Arguments.of("<c r='A2' s='6'><v>0.19</v></c>", "19%"),
        Arguments.of("<c r='A2' t='s'><v>1</v></c>", "rich text"),
        Arguments.of("<c r='A2' t='s'><v>2</v></c>", "商品"),
        Arguments.of("<c r='A2' t='s'><v>3</v></c>", "a_x0041_"),
        Arguments.of("<c r='A2' t='str'><f>A3&amp;1</f><v>A1</v></c>", "A1"),
        Arguments.of("<c r='A2'><f>3*4</f><v>12</v></c>", "12"),
        Arguments.of("<c r='A2' t='str'><f>IF(A3,1,\"\")</f><v></v></c>", ""),
        Arguments.of("<c r='A2' s=''><v>7</v></c>", "7"),
        Arguments.of("<c r='A2' t='s'><v/></c>", ""),
        Arguments.of("<c r='A2' t='b'><v>1</v></c>", "TRUE"),
        Arguments.of(textCell(" \u00A0x "), "x"));
  }

  private static ReadResult read(String cells) {
    return ReadResult.of(
        Xlsx.of("<row r='2'>" + cells + "</row>")
            .formats(FORMATS)
            .sharedStrings(
                "<t>x</t>",
                "<r><t xml:space='preserve'>rich </t></r>\n <r><t>text</t></r>",
                "<t>商品</t><rPh sb='0' eb='2'><t>ショウヒン</t></rPh><phoneticPr/>",
                "<t>a_x005F_x0041_</t>")
            .bytes());
  }

  @ParameterizedTest
  @MethodSource("cells")
  void eachCellTypeAndFormatIsConvertedToText(String cell, String text) {
    assertThat(read(cell + "<c r='B2'><v>1</v></c>").rowsAndProblems)
        .containsExactly("2 " + text + "|1|");
  }

  @ParameterizedTest
  @CsvSource({
    "<c r='A2' s='3'><v>45000</v></c>, DATE",
    "<c r='A2' t='e'><v>#REF!</v></c>, FORMULA",
    "<c r='A2'><f>1+2</f></c>, FORMULA",
    "<c r='A2'><f>1+2</f><v/></c>, FORMULA",
    "<c r='A2' t='str'><f>A3</f><v>#REF!</v></c>, FORMULA",
    "<c r='A2'><v>1234567890123456</v></c>, LOST_DIGITS",
  })
  void aCellWithoutAReliableValueIsRejected(String cell, String code) {
    assertThat(read(cell + "<c r='B2'><v>1</v></c>").rowsAndProblems)
        .containsExactly("2 " + code + " sku");
  }

  @Test
  void rowsKeepTheirDisplayedNumbers() {
    String rows =
        "<row r='4'>%s</row><row r='5'><c r='A5' s='1'/></row><row>%s</row>"
            .formatted(textCell("A") + "<c r='B4'><v>1</v></c>", textCell("B") + "<c><v>2</v></c>");
    assertThat(ReadResult.of(Xlsx.of(rows).bytes()).rowsAndProblems)
        .containsExactly("4 A|1|", "6 B|2|");
  }

  @Test
  void theOnlyVisibleSheetWithAHeaderIsRead() {
    String header = "<row r='1'>" + textCell("sku") + textCell("price") + "</row>";
    byte[] file =
        new Xlsx()
            .sheet(
                "old",
                "state='hidden'",
                header + "<row>" + textCell("no") + textCell("1") + "</row>")
            .sheet("notes", "", "<row>" + textCell("sku") + "</row>")
            .sheet("new", "", header + "<row>" + textCell("yes") + textCell("1") + "</row>")
            .bytes();
    ReadResult result = ReadResult.of(file);
    assertThat(result.rowsAndProblems).containsExactly("2 yes|1|");
    assertThat(result.summary.displayName()).isEqualTo("new");
    assertThat(result.warnings).containsExactly("0 HIDDEN_SHEET");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          sku,price / A,1 / B, / C,         ; B2:B3             ; 2 A|1|, 3 B|1|, 4 C||
          sku,price / A,1 / B,9             ; B2:B3             ; 2 A|1|, 3 B|1|
          sku,price / A, / B,9              ; B2:B3             ; 2 A||, 3 B||
          sku,price / A,1 / B, / C,2 / D,   ; B4:B5 B2:B3       ; 2 A|1|, 3 B|1|, 4 C|2|, 5 D|2|
          sku,price,name / A,1,Tea / B,2,   ; C2:C3             ; 2 A|1|Tea, 3 B|2|Tea
          sku,price / A,1 / X,9 / B,2       ; A2:A3 B2:B3       ; 2 A|1|, 4 B|2|
          sku,price / A,1 / B,              ; B2:XFD1048576     ; 2 A|1|, 3 B|1|
          sku,price,name / A,1,             ; B2:C2             ; 2 MERGED_CELL name
          sku,list,price / A,1,9 / B,,      ; B2:C3             ; 2 MERGED_CELL price, 3 MERGED_CELL price
          sku,list,price / A,,9             ; B2:C2             ; 2 A||
          sku,price / Teas,9 / A,1          ; A2:B2             ; 3 A|1|
          sku,name,price / A,,1 / B,,       ; A3:B3 C2:C3       ; 2 A|1|, 3 MERGED_CELL name
          sku,price / Total,,3              ; A2:B2             ; 2 TOTAL
          List,sku,price / sku,price / A,1  ; A1:XFD1           ; 3 A|1|
          sku,,price, / A,,1,               ; A1:B1 C1:D1 C2:D2 ; 2 A|1|
          sku,price, / A,1, / B,,2          ; B1:C1             ; 1 DOUBLE_COLUMN price
          sku,price / , / A,1               ; A1:A2 B1:B2       ; 3 A|1|
          Item,,price / sku,name, / A,Tea,1 ; A1:B1 C1:C2       ; 3 A|1|Tea
          sku,price, / ,(USD),(EUR) / A,1,2 ; A1:A2 B1:C1       ; 3 A|2|
          sku,price / A,1 / B,2 / C,        ; B2:B3 B3:B4       ; 2 A|1|, 0 DAMAGED
          sku,price / A,1                   ; B3:B2             ; 0 DAMAGED
          sku,price / A,1                   ; B2:B99999999999   ; 0 DAMAGED
          """)
  void aMergedCellIsReadAsDisplayedOrRejected(String rows, String mergedRanges, String lines) {
    assertThat(
            String.join(", ", ReadResult.of(Xlsx.grid(rows, mergedRanges).bytes()).rowsAndProblems))
        .isEqualTo(lines);
  }

  @Test
  void eachSheetHasItsOwnMergedCells() {
    String rows =
        "<row>"
            + textCell("sku")
            + textCell("price")
            + "</row><row>"
            + textCell("A")
            + textCell("1")
            + "</row>";
    Xlsx workbook = Xlsx.grid("Notes", "A1:B9").sheet("Prices", "", rows);
    assertThat(ReadResult.of(workbook.bytes()).rowsAndProblems).containsExactly("2 A|1|");
  }

  @ParameterizedTest
  @CsvSource({
    "<col min='2' max='16384' hidden='true'/>, hidden='1', 1 HIDDEN_COLUMN price;7 HIDDEN_ROW",
    "<col min='1' max='1' width='0'/>, ht='0.0', 1 HIDDEN_COLUMN sku;7 HIDDEN_ROW",
    "<col min='3' max='3' hidden='1'/>, hidden='false' ht='0.5', ''"
  })
  void hiddenRowsAndColumnsAreReadWithAWarning(String columns, String row, String warnings) {
    String sheet =
        "<worksheet><cols>%s</cols><sheetData><row>%s</row><row r='5' hidden='1'/><row r='7' %s>%s</row></sheetData></worksheet>"
            .formatted(
                columns, textCell("sku") + textCell("price"), row, textCell("A") + textCell("1"));
    ReadResult result =
        ReadResult.of(Xlsx.of("").withPart("xl/worksheets/sheet1.xml", sheet).bytes());
    assertThat(result.rowsAndProblems).containsExactly("7 A|1|");
    assertThat(String.join(";", result.warnings)).isEqualTo(warnings);
  }

  @Test
  void externalXmlEntitiesAreRejected() {
    String sheet =
        "<!DOCTYPE x [<!ENTITY e SYSTEM 'file:///etc/hostname'>]><worksheet><sheetData><row>"
            + textCell("sku")
            + textCell("price")
            + "</row><row>"
            + textCell("&e;")
            + textCell("1")
            + "</row></sheetData></worksheet>";
    byte[] file = Xlsx.of("").withPart("xl/worksheets/sheet1.xml", sheet).bytes();
    assertThat(ReadResult.of(file).rowsAndProblems).containsExactly("0 DAMAGED");
  }

  @ParameterizedTest
  @CsvSource({
    "<c r='A2' t='d'><v>2026-01-01</v></c>, 0 OTHER_KIND",
    "<c r='A2' t='s'><v>2000000000</v></c>, 0 DAMAGED",
    "<c r='A2' t='s'><v>x</v></c>, 0 DAMAGED",
    "<c r='A2'><v>1E+1000000000</v></c>, 0 DAMAGED",
    "<c r='ZZZZZZZZZ2'><v>1</v></c>, 2 TOO_LARGE",
    "<c r='A2'><v>1, 0 DAMAGED",
  })
  void aMalformedOrUnsupportedCellIsRejected(String cell, String line) {
    assertThat(read(cell).rowsAndProblems).containsExactly(line);
  }

  @Test
  void aNumberFormatThatIsTooLongIsRejected() {
    byte[] file = Xlsx.of("").formats("0".repeat(1_001)).bytes();
    assertThat(ReadResult.of(file).rowsAndProblems).containsExactly("0 TOO_LARGE");
  }

  @Test
  void theSizeOfAWorkbookIsThatOfItsXml(@TempDir Path folder) throws IOException {
    Path workbook = Files.write(folder.resolve("a"), Xlsx.of(" ".repeat(2_000_000)).bytes());
    assertThat(TableReader.unpackedSize(workbook)).isBetween(2_000_000L, 2_010_000L);
    assertThat(TableReader.unpackedSize(Files.writeString(folder.resolve("b"), "sku")))
        .isEqualTo(3);
  }
}
