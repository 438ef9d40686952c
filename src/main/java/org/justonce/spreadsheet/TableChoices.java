package org.justonce.spreadsheet;

import java.nio.charset.Charset;
import java.util.Map;

/**
 * What the sender of a file says about it.
 *
 * @param encoding of a CSV file without a byte order mark; null to tell it from the content
 * @param sheet null for the only one that has a header
 * @param titles by {@link Column#key()}, the title of the column to take, its position as in {@code
 *     Price@C} or {@code @C}, or {@link #NO_COLUMN}
 */
public record TableChoices(Charset encoding, String sheet, Map<String, String> titles) {
  public static final TableChoices NONE = new TableChoices(null, null, Map.of());
  public static final String NO_COLUMN = "-";
}
