package org.justonce.spreadsheet;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the error messages for files that are neither CSV nor valid xlsx. */
class FileKindTest {

  private static final String OLE_SIGNATURE = "\u00D0\u00CF\u0011\u00E0\u00A1\u00B1\u001A\u00E1";

  static Stream<Arguments> unsupportedFiles() {
    byte[] workbook = Xlsx.of("").bytes();
    return Stream.of(
        file(OLE_SIGNATURE + "Workbook", "old Excel file"),
        file(
            OLE_SIGNATURE + new String("EncryptedPackage".getBytes(UTF_16LE), ISO_8859_1),
            "password"),
        file("%PDF-1.7", "PDF"),
        file("<html><table><tr><td>sku</td></tr></table></html>", "web page"),
        file("\n<TABLE border=1>", "web page"),
        file("<?xml version=\"1.0\"?><Workbook>", "XML"),
        file("\u0089PNG\r\n", "picture"),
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
  void anUnsupportedFileTypeIsNamed(byte[] content, String expectedMessage) {
    assertThat(ReadResult.of(content).problemMessages)
        .singleElement()
        .asString()
        .contains(expectedMessage);
  }
}
