package org.justonce.spreadsheet;

import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A column that the caller knows. In titles, letter case, blanks and punctuation make no
 * difference.
 *
 * @param key how the caller and messages call it
 * @param required whether a file must have it
 * @param names titles that mean it
 * @param looseNames titles that mean it only in a file that has no other title for it, as
 *     "description" for a name
 * @param understands what may stand in brackets beside a name, such as a currency
 * @param hasKinds whether words behind a name count as if they stood in brackets, as in "price tax
 *     excluded"
 * @param shares whether a column that is mapped to it can still be found for another by its title
 */
public record Column(
    String key,
    boolean required,
    Set<String> names,
    Set<String> looseNames,
    Predicate<String> understands,
    boolean hasKinds,
    boolean shares) {
  private static final Pattern BRACKETS = Pattern.compile("[(\\[]([^)\\]]*)[)\\]]");
  private static final Pattern CHANGE = Pattern.compile("[%+±]");
  private static final Pattern NO_LETTER = Pattern.compile("[^\\p{L}\\p{M}\\p{N}]+");

  /** What a title is to a column. */
  enum Fit {
    NAME,
    LOOSE_NAME,
    /** A name with a remark that may change its meaning. */
    UNCLEAR,
    OTHER
  }

  /** A column that a file must have. */
  public static Column required(String key, String... names) {
    return new Column(key, true, allPlain(names), Set.of(), remark -> false, false, false);
  }

  /** A column that a file may lack. */
  public static Column optional(String key, String... names) {
    return new Column(key, false, allPlain(names), Set.of(), remark -> false, false, false);
  }

  public Column loosely(String... titles) {
    return new Column(key, required, names, allPlain(titles), understands, hasKinds, shares);
  }

  public Column understanding(Predicate<String> remark) {
    return new Column(key, required, names, looseNames, remark, hasKinds, shares);
  }

  public Column withKinds() {
    return new Column(key, required, names, looseNames, understands, true, shares);
  }

  public Column sharing() {
    return new Column(key, required, names, looseNames, understands, hasKinds, true);
  }

  Fit fit(String title) {
    String text = Normalizer.normalize(title, Normalizer.Form.NFKC);
    // "In stock?" is a question, and no count
    if (text.contains("?") && !understands.test("?")) {
      return Fit.OTHER;
    }
    if (CHANGE.matcher(text).find() && isName(text)) {
      return Fit.UNCLEAR;
    }
    if (names.contains(plain(text)) && !hasKinds) {
      return Fit.NAME;
    }
    String bare = BRACKETS.matcher(text).replaceAll(" ");
    List<String> remarks =
        new ArrayList<>(BRACKETS.matcher(text).results().map(found -> found.group(1)).toList());
    if (hasKinds && !isName(bare)) {
      for (int end : NO_LETTER.matcher(bare).results().map(MatchResult::start).toList()) {
        if (isName(bare.substring(0, end))) {
          remarks.add(bare.substring(end));
          return fit(bare.substring(0, end), remarks);
        }
      }
    }
    return isName(bare) ? fit(bare, remarks) : Fit.OTHER;
  }

  private Fit fit(String name, List<String> remarks) {
    if (!remarks.stream().allMatch(understands)) {
      return Fit.UNCLEAR;
    }
    return names.contains(plain(name)) ? Fit.NAME : Fit.LOOSE_NAME;
  }

  private boolean isName(String text) {
    return names.contains(plain(text)) || looseNames.contains(plain(text));
  }

  /** Whether one of its names is a word of the title. */
  public boolean isMentionedIn(String title) {
    return NO_LETTER.splitAsStream(title).anyMatch(this::isName);
  }

  /** What counts of a title, so that two that mean the same are equal. */
  public static String plain(String title) {
    return NO_LETTER
        .matcher(Normalizer.normalize(title, Normalizer.Form.NFKC))
        .replaceAll("")
        .toLowerCase(Locale.ROOT);
  }

  private static Set<String> allPlain(String... titles) {
    return Stream.of(titles).map(Column::plain).collect(Collectors.toUnmodifiableSet());
  }
}
