package org.justonce.spreadsheet;

import java.io.IOException;
import java.util.Locale;

/** Thrown when a table has more rows than an xlsx sheet can hold. */
public class TooManyRowsException extends IOException {

  private static final long serialVersionUID = 1L;

  TooManyRowsException(int maxRows) {
    super(String.format(Locale.ENGLISH, "An Excel file holds at most %,d rows.", maxRows));
  }
}
