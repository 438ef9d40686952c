package org.justonce.spreadsheet;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the error messages for files that are neither CSV nor valid xlsx. */
class UnsupportedFilesTest {

  private static final String OLE_SIGNATURE = "\u00D0\u00CF\u0011\u00E0\u00A1\u00B1\u001A\u00E1";
  private static final String ONLY_CSV_AND_XLSX = "Only CSV and .xlsx files are read";

  static Stream<Arguments> unsupportedFiles() {
    byte[] workbook = Xlsx.of("").bytes();
    return Stream.of(
        file(
            OLE_SIGNATURE + "\0\0Workbook", "an old Excel file (.xls), a workbook with a password"),
        file("%PDF-1.7\n%\u00E2\u00E3\nstream\nx\u009C\0", "a PDF"),
        file("\u0089PNG\r\n\u001A\n\0\0\0\rIHDR", "is neither an .xlsx workbook nor text"),
        Arguments.of(Xlsx.zip(Map.of()), "is neither an .xlsx workbook nor text"),
        file("%PDF-1.7\n%\u00E2\u00E3\n1 0 obj", ONLY_CSV_AND_XLSX),
        file("%PDF-1.7\n1 0 obj", ONLY_CSV_AND_XLSX),
        file("<html><table><tr><td>sku</td></tr></table></html>", ONLY_CSV_AND_XLSX),
        file("\n<TABLE style=\"color:red;width:9px\">", ONLY_CSV_AND_XLSX),
        file("<?xml version=\"1.0\"?><Workbook>", ONLY_CSV_AND_XLSX),
        file("[{\"sku\":\"A\",\"price\":1}]", ONLY_CSV_AND_XLSX),
        file("[\n {\n  \"sku\": \"A\",\n  \"price\": 1\n }\n]", ONLY_CSV_AND_XLSX),
        file("{\\rtf1\\ansi{\\fonttbl Arial;}\nsku\\tab price\\par}", ONLY_CSV_AND_XLSX),
        Arguments.of(Xlsx.zip(Map.of("a.csv", "sku")), "archive. Unpack"),
        Arguments.of(Xlsx.zip(Map.of("META-INF/manifest.xml", "")), "OpenDocument"),
        Arguments.of(Xlsx.zip(Map.of("xl/workbook.bin", "")), "xlsb"),
        Arguments.of(Xlsx.zip(Map.of("Index/Document.iwa", "")), "Numbers"),
        Arguments.of(Arrays.copyOf(workbook, workbook.length / 2), "not whole"));
  }

  private static Arguments file(String content, String expectedMessage) {
    return Arguments.of(content.getBytes(ISO_8859_1), expectedMessage);
  }

  @ParameterizedTest
  @MethodSource("unsupportedFiles")
  void aFileOfAnotherFormatGetsOneErrorThatSaysSo(byte[] content, String expectedMessage) {
    assertThat(ReadResult.of(content).problemMessages)
        .singleElement()
        .asString()
        .contains(expectedMessage);
  }
}
