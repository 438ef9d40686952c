package org.justonce.spreadsheet;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;

/** The file formats in which tables are exported. */
public enum TableFormat {
  CSV("text/csv; charset=UTF-8"),
  XLSX("application/vnd.openxmlformats-officedocument.spreadsheetml.sheet");

  private final String mediaType;

  TableFormat(String mediaType) {
    this.mediaType = mediaType;
  }

  public String mediaType() {
    return mediaType;
  }

  public String fileName(String name) {
    return name + "." + name().toLowerCase(Locale.ROOT);
  }

  /**
   * Writes a table to a temporary file, which the caller deletes. If writing fails, the file is
   * deleted here.
   *
   * @param language determines the decimal mark and separator of a CSV file
   */
  public Path write(String sheetName, Locale language, Content content) throws IOException {
    Path path = Files.createTempFile("justonce-", ".export");
    boolean isComplete = false;
    try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(path));
        TableWriter table =
            this == CSV ? TableWriter.csv(out, language) : TableWriter.xlsx(out, sheetName)) {
      content.writeTo(table);
      isComplete = true;
    } finally {
      if (!isComplete) {
        Files.deleteIfExists(path);
      }
    }
    return path;
  }

  public interface Content {
    void writeTo(TableWriter table) throws IOException;
  }
}
