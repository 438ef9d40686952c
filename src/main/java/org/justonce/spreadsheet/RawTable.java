package org.justonce.spreadsheet;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** One way to read a file as a table: a sheet, or a CSV file with one separator. */
interface RawTable {

  /** For people. */
  String place();

  /** Empty for a sheet. */
  Optional<Character> separator();

  /** Whether people do not see this column, counted from 0. */
  default boolean hidesColumn(int place) {
    return false;
  }

  /** From the first row on. */
  Rows open() throws IOException;

  /** Rows, one after another. */
  interface Rows extends Closeable {

    /**
     * The next row, or null behind the last one.
     *
     * @throws TableException if the file cannot be read any further
     */
    RawRow next() throws IOException;
  }

  /** A file with the tables in it. */
  interface Source extends Closeable {

    /** In the order in which they are tried. */
    List<RawTable> tables() throws IOException;

    /** The names of the sheets that are not among the tables. */
    default List<String> hiddenSheets() {
      return List.of();
    }
  }
}
