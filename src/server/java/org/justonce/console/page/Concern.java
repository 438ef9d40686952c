package org.justonce.console.page;

import java.time.Instant;
import java.util.Locale;

/**
 * A problem or task that needs an operator's attention.
 *
 * @param title the headline, such as "2 dead letters"
 * @param count the number for the menu's badge; 0 if there is nothing to count
 * @param since the time of the oldest affected item; null if unknown
 * @param address the URL of the page with the details
 * @param isUrgent whether orders or money are held up
 */
public record Concern(
    String title, long count, Instant since, String advice, String address, boolean isUrgent) {

  public boolean linksTo(String page) {
    return address.equals(page) || address.startsWith(page + "?");
  }

  /** Returns this concern as an urgent one, with more words after its title. */
  public Concern urgent(String titleSuffix) {
    return new Concern(title + titleSuffix, count, since, advice, address, true);
  }

  /** Formats a count with its noun, for example "2 dead letters" or "2 refunds or disputes". */
  public static String countWithNoun(long count, String noun) {
    String nouns = count == 1 ? noun : noun.replace(" or ", "s or ") + "s";
    return String.format(Locale.ENGLISH, "%,d %s", count, nouns);
  }
}
