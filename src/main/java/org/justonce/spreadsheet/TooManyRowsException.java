package org.justonce.spreadsheet;

import java.io.IOException;
import java.util.Locale;

/** A table has more rows than its kind of file can hold. */
public class TooManyRowsException extends IOException {

  private static final long serialVersionUID = 1L;

  TooManyRowsException(int most) {
    super(String.format(Locale.ENGLISH, "An Excel file holds at most %,d rows.", most));
  }
}
