package org.justonce.spreadsheet;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.math.BigDecimal;
import java.text.DecimalFormatSymbols;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVPrinter;

/** Writes CSV in UTF-8 with a byte order mark, which Excel needs to recognize the encoding. */
final class CsvWriter implements TableWriter {

  private final CSVPrinter out;
  private final char decimalMark;

  CsvWriter(OutputStream out, Locale language) throws IOException {
    Writer text = new BufferedWriter(new OutputStreamWriter(out, UTF_8));
    text.write('\uFEFF');
    this.decimalMark = DecimalFormatSymbols.getInstance(language).getDecimalSeparator();
    this.out =
        CSVFormat.DEFAULT
            .builder()
            .setDelimiter(decimalMark == ',' ? ';' : ',')
            .setRecordSeparator("\r\n")
            .get()
            .print(text);
  }

  @Override
  public void write(List<?> cells) throws IOException {
    for (Object cell : cells) {
      if (cell instanceof Number number) {
        out.print(new BigDecimal(number.toString()).toPlainString().replace('.', decimalMark));
      } else if (cell instanceof OffsetDateTime time) {
        // OffsetDateTime.toString() would omit the seconds when they are 0.
        out.print(
            time.toLocalDateTime()
                .toInstant(ZoneOffset.UTC)
                .toString()
                .replace("Z", time.getOffset().getId()));
      } else {
        out.print(cell == null ? null : CsvText.escape(Whitespace.strip(cell.toString())));
      }
    }
    out.println();
  }

  @Override
  public void close() throws IOException {
    out.close();
  }
}
