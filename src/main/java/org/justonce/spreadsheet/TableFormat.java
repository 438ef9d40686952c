package org.justonce.spreadsheet;

import java.io.IOException;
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
   * Writes a table to a temporary file, which the caller deletes.
   *
   * @param language determines the decimal mark and separator of a CSV file
   */
  public Path write(String sheetName, Locale language, TableFile.Content content)
      throws IOException {
    return TableFile.write(
        out -> this == CSV ? TableWriter.csv(out, language) : TableWriter.xlsx(out, sheetName),
        content);
  }
}
