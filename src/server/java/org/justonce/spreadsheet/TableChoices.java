package org.justonce.spreadsheet;

import java.nio.charset.Charset;
import java.util.Map;

/**
 * The user's choices for reading a file, which override automatic detection.
 *
 * @param encoding the encoding of a CSV file without a byte order mark; null for UTF-8
 * @param sheet the name of the sheet to read; null to read the only sheet that has a header
 * @param titles for each {@link Column#key()}, the title of the column to read, its position as in
 *     {@code Price@C} or {@code @C}, or {@link #NO_COLUMN}
 */
public record TableChoices(Charset encoding, String sheet, Map<String, String> titles) {
  public static final TableChoices NONE = new TableChoices(null, null, Map.of());
  public static final String NO_COLUMN = "-";
}
