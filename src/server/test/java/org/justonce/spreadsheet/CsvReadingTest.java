package org.justonce.spreadsheet;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.Charset;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests reading CSV. A result is "row sku|price|name", or "row PROBLEM_CODE column". */
class CsvReadingTest {

  private static final String GERMAN_CSV =
      "Artikelnummer;Preis (EUR);Größe\r\nA-1;12,90;schöne Hüte für Gäste\r\nA-2;€ 5;Maß\r\n";

  private static final List<String> GERMAN_ROWS =
      List.of("2 A-1|12,90|schöne Hüte für Gäste", "3 A-2|€ 5|Maß");

  private static ReadResult read(String text) {
    return ReadResult.of(text.getBytes(UTF_8));
  }

  static Stream<Arguments> files() {
    return Stream.of(
        file("plain", "sku,price\nA,1\nB,2\n", "2 A|1|", "3 B|2|"),
        file("semicolons", "sku;price\nA;1,5\n", "2 A|1,5|"),
        file("tabs", "sku\tprice\nA\t1,5\n", "2 A|1,5|"),
        file("bars", "sku|price\nA|1\n", "2 A|1|"),
        file("declared separator", "sep=;\r\nsku;price\r\nA;1\r\n", "2 A|1|"),
        file("unusual declared separator", "sep=^\nsku^price\nA^1\n", "2 A|1|"),
        file("old Mac line ends", "sku,price\rA,1\rB,2\r", "2 A|1|", "3 B|2|"),
        file("two kinds of line ends", "sku,price\r\nA,1\nB,2", "2 A|1|", "3 B|2|"),
        file(
            "line break in quotes",
            "sku,price,name\nA,1,\"x\r\ny\"\nB,2,\n",
            "2 A|1|x\ny",
            "3 B|2|"),
        file(
            "line breaks above and in the header",
            "\"May\nlist\"\n\nsku,price,\"a\nb\"\nA,1,\n",
            "4 A|1|"),
        file(
            "problems below line breaks",
            "sku,price,note\nA,1,\"x\n\ny\"\n\nB,1,5,\nC,\"2\n",
            "2 A|1|",
            "4 CELL_COUNT",
            "5 QUOTES"),
        file("doubled quotes", "sku,price,name\nA,1,\"5\"\" pipe\"\n", "2 A|1|5\" pipe"),
        file("quote within a text", "sku,price,name\nA,1,5\" pipe\n", "2 A|1|5\" pipe"),
        file("quotes behind blanks", "sku, price\n\"A\", \"1,5\" \n", "2 A|1,5|"),
        file("title lines above", "Price list, 2026\n\n;;\nsku;price\nA;1\n", "5 A|1|"),
        file("empty rows", "sku,price\n\n ,\nA,1\n\u00a0,\t\n", "4 A|1|"),
        file("blanks around", " SKU ,Price\n\u00a0A\u00a0, 1 \n", "2 A|1|"),
        file("names in other form", "Article_Number;PRICE [EUR]\nA;1\n", "2 A|1|"),
        file("accents in two characters", "sku;price;de\u0301signation\nA;1;x\n", "2 A|1|x"),
        file("unknown columns", "colour,sku,price\nred,A,1\n", "2 A|1|"),
        file("more empty cells", "sku;price\nA;1;;\n", "2 A|1|"),
        file("a comma pushes an empty cell out", "sku,price,name\nA,1,299.00,\n", "2 CELL_COUNT"),
        file(
            "a stray quote that an inch closes",
            "sku,name,price\nA,\"x,1\nB,y,2\nC,5\",3\n",
            "2 QUOTES"),
        file("too many cells", "sku,price\nA,1,5\nB,2\n", "2 CELL_COUNT", "3 B|2|"),
        file("separators left off", "sku,price,name\nA,1\n", "2 A|1|"),
        file("footer", "sku;name;price\nA;x;1\nTotal; ; 1234\n", "2 A|1|x", "3 TOTAL"),
        file("short footer", "sku;price\nA;1\nSumme:;1234\n", "2 A|1|", "3 TOTAL"),
        file("a product called Total", "name;sku;price\nTotal;A;1\n", "2 A|1|Total"),
        file("text kept for a spreadsheet", "sku,price\n=\"00123\",1\n", "2 00123|1|"),
        file("long number rounded", "sku;price\n1,2E+11;1\n", "2 LOST_DIGITS sku"),
        file("formula error", "sku;price\nA;#BEZUG!\n", "2 FORMULA price"),
        file("open quote", "sku,price\nA,1\nB,\"2\nC,3\n", "2 A|1|", "3 QUOTES"),
        file("quote closed too early", "sku,price,name\nA,1,\"x\" y\n", "2 QUOTES"),
        file(
            "a forgotten quote that the next one closes",
            "sku,price,name\nA,1,\"x\nB,2,\"y\"\n",
            "2 QUOTES"),
        file("missing column", "sku,name\nA,x\n", "1 MISSING_COLUMN"),
        file("two names of a column", "Article number,price,sku\nB,1,A\n", "2 A|1|"),
        file("double column", "sku,price,SKU\nA,1,B\n", "1 DOUBLE_COLUMN SKU"),
        file("nothing", "", "0 EMPTY"),
        file("blanks only", "\uFEFF\r\n \r\n", "0 EMPTY"),
        file("lost letter", "sku,price,name\nA,1,M\uFFFDller\n", "0 LETTERS"),
        file("no NUL at the end", "sku,price\nA\0,1\n", "2 A|1|"));
  }

  private static Arguments file(String name, String text, String... expectedLines) {
    return Arguments.of(name, text, expectedLines);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("files")
  void aFileYieldsItsRowsAndProblems(String name, String text, String... expectedLines) {
    assertThat(read(text).rowsAndProblems).as(name).containsExactly(expectedLines);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "windows-1252", "ISO-8859-15", "x-MacRoman"})
  void eachChosenEncodingYieldsTheSameText(Charset encoding) {
    assertThat(ReadResult.of(GERMAN_CSV.getBytes(encoding), encoding).rowsAndProblems)
        .isEqualTo(GERMAN_ROWS);
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
  void aByteOrderMarkDecidesTheEncodingAndIsNoPartOfTheText(Charset encoding) {
    byte[] file = ("\uFEFFsep=;\r\n" + GERMAN_CSV).getBytes(encoding);

    assertThat(ReadResult.of(file).rowsAndProblems).isEqualTo(GERMAN_ROWS);
    assertThat(ReadResult.of(file, ISO_8859_1).rowsAndProblems).isEqualTo(GERMAN_ROWS);
  }

  @ParameterizedTest
  @CsvSource({
    "windows-1252, Café crème à la carte",
    "windows-1252, „Für Dich“",
    "x-MacRoman, Ärger über Öl",
    "windows-1250, żółty łańcuch",
    "windows-1251, привет красивая рубашка",
    "windows-1253, Καρέκλα ξύλινη",
    "windows-1254, çay kaşığı gümüş",
    "windows-31j, Tシャツ（大きいサイズ）",
    "GBK, 中文名称衬衫",
    "Big5, 中文名稱襯衫",
    "EUC-KR, 한국어 셔츠",
  })
  void anEncodingOtherThanUtf8IsNeverGuessed(Charset encoding, String name) {
    byte[] file = ("sku,price,name\nA,1,x\nB,1," + name + "\n").getBytes(encoding);

    assertThat(ReadResult.of(file).rowsAndProblems).containsExactly("0 LETTERS");
    assertThat(ReadResult.of(file, encoding).rowsAndProblems)
        .containsExactly("2 A|1|x", "3 B|1|" + name);
  }

  @ParameterizedTest
  @ValueSource(strings = {"\n", "\r\n", "\r"})
  void theErrorNamesTheFirstUndecodableLineAndTheFix(String lineEnd) {
    String text = String.join(lineEnd, "List;May", "", "sku;price;Größe", "A;1;groß");

    assertThat(ReadResult.of(text.getBytes(ISO_8859_1)).problemMessages)
        .singleElement()
        .asString()
        .startsWith("Line 3 cannot be read as UTF-8.")
        .contains("encoding=", "CSV UTF-8");
  }

  @Test
  void bytesThatTheChosenEncodingLacksAreRejected() {
    byte[] file = "sku,price,name\nA,1,Ťuk".getBytes(Charset.forName("windows-1250"));

    assertThat(ReadResult.of(file, Charset.forName("windows-1252")).problemMessages)
        .singleElement()
        .asString()
        .startsWith("Line 2 cannot be read as windows-1252.");
  }

  /** Such a file can be valid UTF-8, with a NUL beside each character. */
  @ParameterizedTest
  @ValueSource(strings = {"sku,price\nA,1", "\r\n\"sku\",\"price\"\r\nA,1", GERMAN_CSV})
  void utf16WithoutAByteOrderMarkIsRejected(String text) {
    for (Charset encoding : List.of(UTF_16LE, UTF_16BE)) {
      ReadResult result = ReadResult.of(text.getBytes(encoding));

      assertThat(result.rowsAndProblems).containsExactly("0 OTHER_KIND");
      assertThat(result.problemMessages.getFirst()).contains("UTF-16", "encoding=");
    }
  }

  @Test
  void theSummaryDescribesFormatHeaderAndColumns() {
    TableSummary table = read("x\nsku;Preis (EUR);colour\nA;1;red\n\nB;2;blue\n").summary;
    assertThat(table.displayName()).isEqualTo("CSV, UTF-8, semicolon");
    assertThat(table.headerRow()).isEqualTo(2);
    assertThat(table.columns()).containsEntry("sku", "sku").containsEntry("price", "Preis (EUR)");
    assertThat(table.unknownColumns()).containsExactly("colour");
    assertThat(table.rows()).isEqualTo(2);
  }

  @Test
  void theMessageNamesTheMissingColumnAndTheColumnsFound() {
    assertThat(read("Price list\nsku;Prise;name\nA;1;x\n").problemMessages)
        .singleElement()
        .asString()
        .contains("Row 2", "\"price\"", "\"sku\", \"Prise\", \"name\"");
  }

  /** Matching a title takes quadratic time, so a cell of prose is not even compared. */
  @Test
  void aLongTextIsNoTitle() {
    String file = "sku,price,name" + "!".repeat(300) + "\nA,1,Tea";

    assertThat(ReadResult.of(file.getBytes(UTF_8)).rowsAndProblems).containsExactly("2 A|1|");
  }
}
