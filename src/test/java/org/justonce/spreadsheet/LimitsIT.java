package org.justonce.spreadsheet;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests size limits and memory use for CSV and xlsx. A problem reads "row CODE"; 0 is the file. */
@Tag("proof")
@Tag("not-per-server")
@Isolated
class LimitsIT {

  private static final int ROWS = 200_000;
  private static final long MAX_HEAP_GROWTH = 40L << 20;

  @TempDir Path folder;

  private static final class HeapMeter implements RowConsumer {
    final long baseline = usedHeap();
    int rows;
    long peakGrowth;

    static long usedHeap() {
      System.gc();
      Runtime runtime = Runtime.getRuntime();
      return runtime.totalMemory() - runtime.freeMemory();
    }

    @Override
    public void accept(Row row) {
      rows++;
      if (rows <= ROWS && rows % (ROWS / 4) == 0) {
        peakGrowth = Math.max(peakGrowth, usedHeap() - baseline);
      }
    }

    @Override
    public void reject(TableProblem problem) {
      throw new AssertionError(problem.text());
    }

    @Override
    public void warn(TableProblem warning) {
      throw new AssertionError(warning.text());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"csv", "xlsx"})
  void rowsAreStreamedAndNotHeldInMemory(String kind) throws IOException {
    Path file = folder.resolve("large");
    String name = "x".repeat(200);
    HeapMeter writeMeter = new HeapMeter();
    try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file));
        TableWriter writer =
            kind.equals("csv") ? TableWriter.csv(out, Locale.US) : TableWriter.xlsx(out, "a")) {
      writer.write(List.of("sku", "price", "name"));
      for (int i = 0; i < ROWS; i++) {
        writer.write(List.of("A-" + i, i, name));
        writeMeter.accept(null);
      }
    }
    HeapMeter readMeter = new HeapMeter();
    TableReader.read(file, TableChoices.NONE, ReadResult.COLUMNS, readMeter);
    assertThat(readMeter.rows).isEqualTo(ROWS);
    assertThat(readMeter.peakGrowth).isLessThan(MAX_HEAP_GROWTH);
    assertThat(writeMeter.peakGrowth).isLessThan(MAX_HEAP_GROWTH);
  }

  @Test
  void anOversizedFileIsRejectedUnread() throws IOException {
    Path file = folder.resolve("large");
    try (RandomAccessFile empty = new RandomAccessFile(file.toFile(), "rw")) {
      empty.setLength(Limits.MAX_BYTES + 1);
    }
    assertThat(ReadResult.of(file).rowsAndProblems).containsExactly("0 TOO_LARGE");
  }

  @Test
  void aFileThatIsOversizedWhenUnzippedIsRejected() {
    String blanks = " ".repeat((int) Limits.MAX_BYTES);
    assertThat(ReadResult.of(Xlsx.of(blanks).bytes()).rowsAndProblems)
        .containsExactly("0 TOO_LARGE");
  }

  @Test
  void tooManyMergedCellsAreRejected() {
    Xlsx workbook = Xlsx.grid("sku,price", "A2:B2 ".repeat(1_000_001));
    assertThat(ReadResult.of(workbook.bytes()).rowsAndProblems).containsExactly("0 TOO_LARGE");
  }

  @Test
  void tooManyRowsAreRejected() throws IOException {
    byte[] file = new byte[10 + 4 * (Limits.MAX_ROWS + 1)];
    byte[] row = "A,1\n".getBytes(US_ASCII);
    System.arraycopy("sku,price\n".getBytes(US_ASCII), 0, file, 0, 10);
    for (int i = 10; i < file.length; i += 4) {
      System.arraycopy(row, 0, file, i, 4);
    }
    Path atLimit = Files.write(folder.resolve("whole"), Arrays.copyOf(file, file.length - 4));
    assertThat(
            TableReader.read(atLimit, TableChoices.NONE, ReadResult.COLUMNS, new HeapMeter())
                .rows())
        .isEqualTo(Limits.MAX_ROWS);
    Path overLimit = Files.write(folder.resolve("more"), file);
    assertRejectedBeforeAnyRow(overLimit);
  }

  @ParameterizedTest
  @CsvSource({"UTF-8,13", "UTF-16,10"})
  void rowsAreCountedWithAnyEncodingAndLineEnd(Charset encoding, int lineEnd) throws IOException {
    String text = "sku,price" + ((char) lineEnd + "A,1").repeat(Limits.MAX_ROWS + 1);
    assertRejectedBeforeAnyRow(Files.write(folder.resolve("more"), text.getBytes(encoding)));
  }

  @Test
  void aSheetWithTooManyRowsIsRejected() throws IOException {
    Xlsx workbook = Xlsx.of("<row><c><v>1</v></c></row>".repeat(Limits.MAX_ROWS + 1));
    assertRejectedBeforeAnyRow(Files.write(folder.resolve("more"), workbook.bytes()));
  }

  private static void assertRejectedBeforeAnyRow(Path file) {
    HeapMeter consumer = new HeapMeter();
    assertThatThrownBy(
            () -> TableReader.read(file, TableChoices.NONE, ReadResult.COLUMNS, consumer))
        .hasMessageStartingWith("Row 1000002: ");
    assertThat(consumer.rows).isZero();
  }

  @Test
  void emptyRowsAndLineBreaksInCellsDoNotCountAsRows() {
    String file = "sku,price,name\nA,1,\"a\nb\"\n" + ",,\n".repeat(Limits.MAX_ROWS) + "B,2";
    assertThat(ReadResult.of(file.getBytes(US_ASCII)).rowsAndProblems)
        .containsExactly("2 A|1|a\nb", "1000003 B|2|");
  }

  @Test
  void tooManyColumnsAndOverlongCellsAreRejected() {
    String header = "sku,price\n";
    assertThat(
            ReadResult.of(("sku;price\nA;1" + ";".repeat(198)).getBytes(US_ASCII)).rowsAndProblems)
        .containsExactly("2 A|1|");
    assertThat(ReadResult.of((header + "A,1" + ",".repeat(199)).getBytes(US_ASCII)).rowsAndProblems)
        .containsExactly("2 TOO_LARGE");
    String longest = "x".repeat(Limits.MAX_CELL_LENGTH);
    assertThat(ReadResult.of((header + longest + ",1").getBytes(US_ASCII)).rowsAndProblems)
        .hasSize(1);
    assertThat(ReadResult.of((header + longest + "x,1").getBytes(US_ASCII)).rowsAndProblems)
        .containsExactly("2 TOO_LARGE");
  }
}
