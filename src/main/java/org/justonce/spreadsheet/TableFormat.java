package org.justonce.spreadsheet;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;

/** The kinds of files that tables are written to. */
public enum TableFormat {
  CSV("text/csv; charset=UTF-8"),
  XLSX("application/vnd.openxmlformats-officedocument.spreadsheetml.sheet");

  private final String mediaType;

  TableFormat(String mediaType) {
    this.mediaType = mediaType;
  }

  /** With its charset. */
  public String mediaType() {
    return mediaType;
  }

  /** The name with the extension of this kind. */
  public String fileName(String name) {
    return name + "." + name().toLowerCase(Locale.ROOT);
  }

  /**
   * Writes a table, as {@link TableFile#write}.
   *
   * @param sheet its name in an xlsx file
   * @param language tells how numbers in a CSV file look
   */
  public Path write(String sheet, Locale language, TableFile.Content content) throws IOException {
    return TableFile.write(
        out -> this == CSV ? TableWriter.csv(out, language) : TableWriter.xlsx(out, sheet),
        content);
  }
}
