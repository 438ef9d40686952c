package org.justonce.spreadsheet;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/** Tests writing CSV and xlsx files. */
class TableWriterTest {

  private static final List<String> CELL_VALUES =
      List.of(
          "plain",
          "00123",
          "=1+2",
          "'=1+2",
          "''=1+2",
          "=\"x\"",
          "+49",
          "-5",
          "@x",
          "＝1",
          "'quoted'",
          "1.2E+11",
          "#REF!",
          "a\"b;c,d",
          "two\nlines",
          "_x0041_",
          "<&>",
          "商品 😀");

  private static byte[] writeSample(Locale csvLocale) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try (TableWriter writer =
        csvLocale == null ? TableWriter.xlsx(out, "Products") : TableWriter.csv(out, csvLocale)) {
      writer.write(List.of("sku", "price", "name"));
      for (String text : CELL_VALUES) {
        writer.write(Arrays.asList(text, new BigDecimal("12.90"), null));
      }
    }
    return out.toByteArray();
  }

  @Test
  void aFileIsReadAsItWasWritten() throws IOException {
    for (Locale csvLocale : new Locale[] {null, Locale.US, Locale.GERMANY}) {
      List<String> lines = ReadResult.of(writeSample(csvLocale)).rowsAndProblems;
      List<String> expected = new ArrayList<>();
      for (String text : CELL_VALUES) {
        String price = csvLocale == null ? "12.9" : csvLocale.equals(Locale.US) ? "12.90" : "12,90";
        expected.add(text + "|" + price + "|");
      }
      assertThat(lines).extracting(line -> line.replaceFirst("[0-9]+ ", "")).isEqualTo(expected);
    }
  }

  @Test
  void germanCsvHasABomSemicolonsAndEscapedFormulas() throws IOException {
    assertThat(new String(writeSample(Locale.GERMANY), UTF_8))
        .startsWith("\uFEFFsku;price;name\r\nplain;12,90;\r\n")
        .contains("\r\n'=1+2;12,90;\r\n");
  }

  @Test
  void surroundingWhitespaceIsStripped() throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try (TableWriter writer = TableWriter.csv(out, Locale.US)) {
      writer.write(List.of("\t=x ", 5));
    }
    assertThat(out.toString(UTF_8)).isEqualTo("\uFEFF'=x,5\r\n");
  }
}
