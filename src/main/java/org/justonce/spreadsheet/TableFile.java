package org.justonce.spreadsheet;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** Writes a table to a temporary file, and deletes the file if writing fails. */
public final class TableFile {

  private TableFile() {}

  public interface WriterFactory {
    TableWriter open(OutputStream out) throws IOException;
  }

  public interface Content {
    void writeTo(TableWriter table) throws IOException;
  }

  /** Writes the file, which the caller deletes. */
  public static Path write(WriterFactory writers, Content content) throws IOException {
    Path path = Files.createTempFile("justonce-", ".export");
    boolean isComplete = false;
    try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(path));
        TableWriter table = writers.open(out)) {
      content.writeTo(table);
      isComplete = true;
    } finally {
      if (!isComplete) {
        Files.deleteIfExists(path);
      }
    }
    return path;
  }
}
