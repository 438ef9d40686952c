package org.justonce.spreadsheet;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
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
import org.junit.jupiter.params.provider.ValueSource;

/** Files that are too large, and large ones that need little memory. */
@Tag("proof")
@Tag("not-per-server")
@Isolated
class LimitsIT {

  private static final int ROWS = 200_000;
  private static final long LITTLE_MEMORY = 40L << 20;

  @TempDir Path folder;

  private static final class Memory implements RowConsumer {
    final long before = used();
    int rows;
    long most;

    static long used() {
      System.gc();
      Runtime runtime = Runtime.getRuntime();
      return runtime.totalMemory() - runtime.freeMemory();
    }

    @Override
    public void accept(Row row) {
      rows++;
      if (rows <= ROWS && rows % (ROWS / 4) == 0) {
        most = Math.max(most, used() - before);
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
  void manyRowsAreNotInMemory(String kind) throws IOException {
    Path file = folder.resolve("large");
    String name = "x".repeat(200);
    Memory writing = new Memory();
    try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file));
        TableWriter writer =
            kind.equals("csv") ? TableWriter.csv(out, Locale.US) : TableWriter.xlsx(out, "a")) {
      writer.write(List.of("sku", "price", "name"));
      for (int i = 0; i < ROWS; i++) {
        writer.write(List.of("A-" + i, i, name));
        writing.accept(null);
      }
    }
    Memory reading = new Memory();
    TableReader.read(file, TableChoices.NONE, Reading.COLUMNS, reading);
    assertThat(reading.rows).isEqualTo(ROWS);
    assertThat(reading.most).isLessThan(LITTLE_MEMORY);
    assertThat(writing.most).isLessThan(LITTLE_MEMORY);
  }

  @Test
  void aLargeFileIsRefusedUnread() throws IOException {
    Path file = folder.resolve("large");
    try (RandomAccessFile empty = new RandomAccessFile(file.toFile(), "rw")) {
      empty.setLength(Limits.MAX_BYTES + 1);
    }
    assertThat(Reading.of(file).lines).containsExactly("0 TOO_LARGE");
  }

  @Test
  void aFileThatIsLargeWhenUnpackedIsRefused() {
    String blanks = " ".repeat((int) Limits.MAX_BYTES);
    assertThat(Reading.of(Xlsx.of(blanks).bytes()).lines).containsExactly("0 TOO_LARGE");
  }

  @Test
  void tooManyMergedCellsAreRejected() {
    Xlsx book = Xlsx.grid("sku,price", "A2:B2 ".repeat(1_000_001));
    assertThat(Reading.of(book.bytes()).lines).containsExactly("0 TOO_LARGE");
  }

  @Test
  void tooManyRowsAreRefused() throws IOException {
    byte[] file = new byte[10 + 4 * (Limits.MAX_ROWS + 1)];
    byte[] row = "A,1\n".getBytes(US_ASCII);
    System.arraycopy("sku,price\n".getBytes(US_ASCII), 0, file, 0, 10);
    for (int i = 10; i < file.length; i += 4) {
      System.arraycopy(row, 0, file, i, 4);
    }
    Path whole = Files.write(folder.resolve("whole"), Arrays.copyOf(file, file.length - 4));
    assertThat(TableReader.read(whole, TableChoices.NONE, Reading.COLUMNS, new Memory()).rows())
        .isEqualTo(Limits.MAX_ROWS);
    Path more = Files.write(folder.resolve("more"), file);
    assertThatThrownBy(
            () -> TableReader.read(more, TableChoices.NONE, Reading.COLUMNS, new Memory()))
        .hasMessageStartingWith("Row 1000002: ");
  }

  @Test
  void tooManyColumnsAndTooLongTextsAreRefused() {
    String header = "sku,price\n";
    assertThat(Reading.of(("sku;price\nA;1" + ";".repeat(198)).getBytes(US_ASCII)).lines)
        .containsExactly("2 A|1|");
    assertThat(Reading.of((header + "A,1" + ",".repeat(199)).getBytes(US_ASCII)).lines)
        .containsExactly("2 TOO_LARGE");
    String longest = "x".repeat(Limits.MAX_CELL_LENGTH);
    assertThat(Reading.of((header + longest + ",1").getBytes(US_ASCII)).lines).hasSize(1);
    assertThat(Reading.of((header + longest + "x,1").getBytes(US_ASCII)).lines)
        .containsExactly("2 TOO_LARGE");
  }
}
