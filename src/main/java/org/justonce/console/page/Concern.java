package org.justonce.console.page;

import java.time.Instant;
import java.util.Locale;

/**
 * Something that needs an operator.
 *
 * @param what with its number
 * @param count as the menu shows it; 0 for nothing that is counted
 * @param since of the oldest; null if that is not known
 * @param advice what to do
 * @param address of the page that shows it
 * @param isUrgent whether orders or money are held up
 */
public record Concern(
    String what, long count, Instant since, String advice, String address, boolean isUrgent) {

  /** Whether this page shows it. */
  public boolean isOn(String page) {
    return address.equals(page) || address.startsWith(page + "?");
  }

  /** A number with its noun, for example "2 dead letters". */
  public static String some(long count, String noun) {
    return String.format(Locale.ENGLISH, "%,d %s%s", count, noun, count == 1 ? "" : "s");
  }
}
