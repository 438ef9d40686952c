package org.justonce.spreadsheet;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** One way to read a file as a table: a sheet, or a CSV file with one separator. */
interface RawTable {

  /** The name of the sheet, or the encoding and separator of the CSV file. */
  String displayName();

  /** The CSV separator; empty for a sheet. */
  Optional<Character> separator();

  /** Whether the column with this zero-based index is hidden. */
  default boolean hidesColumn(int index) {
    return false;
  }

  /** A number that the rows do not exceed, and that is far cheaper to get than the rows. */
  long maxRowCount();

  /** Starts reading at the first row. */
  Rows open() throws IOException;

  /** A cursor over the rows of a table. */
  interface Rows extends Closeable {

    /** Returns null after the last row. Throws {@link TableException} for an unreadable file. */
    RawRow next() throws IOException;
  }

  /** An open file that contains tables. */
  interface Source extends Closeable {

    /** The tables, in the order in which to search them for a header. */
    List<RawTable> tables() throws IOException;

    /** The names of the hidden sheets, which {@link #tables} omits. */
    default List<String> hiddenSheets() {
      return List.of();
    }
  }
}
