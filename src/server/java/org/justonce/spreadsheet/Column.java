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
 * A column that the caller wants to read, and the titles by which it is recognized. Matching
 * ignores case, whitespace and punctuation.
 *
 * @param key identifies the column in code and in error messages
 * @param names the titles that identify the column
 * @param fallbackNames titles that match only if none of {@code names} does, such as "description"
 * @param qualifierFilter accepts the qualifiers that may follow a name, as in "Price (EUR)"
 * @param allowsSuffix whether a qualifier needs no brackets, as in "price tax excluded"
 * @param shareable whether a file column that the user maps to this column may also match another
 *     column by its title
 * @param numeric whether a {@link NumberReader} reads the cells, and decides if digits were lost
 */
public record Column(
    String key,
    boolean required,
    Set<String> names,
    Set<String> fallbackNames,
    Predicate<String> qualifierFilter,
    boolean allowsSuffix,
    boolean shareable,
    boolean numeric) {
  private static final Pattern BRACKETS = Pattern.compile("[(\\[]([^)\\]]*)[)\\]]");
  private static final Pattern RELATIVE_CHANGE_SIGN = Pattern.compile("[%+±]");
  private static final Pattern WORD_SEPARATOR = Pattern.compile("[^\\p{L}\\p{M}\\p{N}]+");

  /** How a title in the file matches a column. */
  enum TitleMatch {
    NAME,
    FALLBACK_NAME,
    /** The title is a known name with a qualifier that may change its meaning. */
    UNCLEAR,
    NONE
  }

  public static Column required(String key, String... names) {
    return new Column(
        key, true, normalizeAll(names), Set.of(), qualifier -> false, false, false, false);
  }

  public static Column optional(String key, String... names) {
    return new Column(
        key, false, normalizeAll(names), Set.of(), qualifier -> false, false, false, false);
  }

  public Column withFallbackNames(String... titles) {
    return new Column(
        key,
        required,
        names,
        normalizeAll(titles),
        qualifierFilter,
        allowsSuffix,
        shareable,
        numeric);
  }

  public Column withQualifiers(Predicate<String> filter) {
    return new Column(
        key, required, names, fallbackNames, filter, allowsSuffix, shareable, numeric);
  }

  public Column withSuffixAllowed() {
    return new Column(
        key, required, names, fallbackNames, qualifierFilter, true, shareable, numeric);
  }

  public Column asShareable() {
    return new Column(
        key, required, names, fallbackNames, qualifierFilter, allowsSuffix, true, numeric);
  }

  public Column asNumeric() {
    return new Column(
        key, required, names, fallbackNames, qualifierFilter, allowsSuffix, shareable, true);
  }

  TitleMatch match(String title) {
    if (title.length() > Limits.MAX_TITLE_OR_NUMBER_LENGTH) {
      return TitleMatch.NONE;
    }
    String text = Normalizer.normalize(title, Normalizer.Form.NFKC);
    // "In stock?" is a yes/no column, not a quantity.
    if (text.contains("?") && !qualifierFilter.test("?")) {
      return TitleMatch.NONE;
    }
    if (RELATIVE_CHANGE_SIGN.matcher(text).find() && isName(text)) {
      return TitleMatch.UNCLEAR;
    }
    if (names.contains(normalize(text)) && !allowsSuffix) {
      return TitleMatch.NAME;
    }
    String withoutBrackets = BRACKETS.matcher(text).replaceAll(" ");
    List<String> qualifiers =
        new ArrayList<>(BRACKETS.matcher(text).results().map(found -> found.group(1)).toList());
    if (allowsSuffix && !isName(withoutBrackets)) {
      for (int end :
          WORD_SEPARATOR.matcher(withoutBrackets).results().map(MatchResult::start).toList()) {
        if (isName(withoutBrackets.substring(0, end))) {
          qualifiers.add(withoutBrackets.substring(end));
          return match(withoutBrackets.substring(0, end), qualifiers);
        }
      }
    }
    return isName(withoutBrackets) ? match(withoutBrackets, qualifiers) : TitleMatch.NONE;
  }

  private TitleMatch match(String name, List<String> qualifiers) {
    if (!qualifiers.stream().allMatch(qualifierFilter)) {
      return TitleMatch.UNCLEAR;
    }
    return names.contains(normalize(name)) ? TitleMatch.NAME : TitleMatch.FALLBACK_NAME;
  }

  private boolean isName(String text) {
    return names.contains(normalize(text)) || fallbackNames.contains(normalize(text));
  }

  /** Whether the title is one of {@link #names()}, with accepted qualifiers only. */
  public boolean hasTitle(String title) {
    return match(title) == TitleMatch.NAME;
  }

  /** Whether the title is one of {@link #fallbackNames()}, with accepted qualifiers only. */
  public boolean hasFallbackTitle(String title) {
    return match(title) == TitleMatch.FALLBACK_NAME;
  }

  /** Whether one word of the title is a name of this column. */
  public boolean isMentionedIn(String title) {
    return WORD_SEPARATOR.splitAsStream(title).anyMatch(this::isName);
  }

  /** Reduces a title to its lower-case letters and digits, for comparison. */
  public static String normalize(String title) {
    if (title.length() > Limits.MAX_TITLE_OR_NUMBER_LENGTH) {
      return title.toLowerCase(Locale.ROOT);
    }
    return WORD_SEPARATOR
        .matcher(Normalizer.normalize(title, Normalizer.Form.NFKC))
        .replaceAll("")
        .toLowerCase(Locale.ROOT);
  }

  private static Set<String> normalizeAll(String... titles) {
    return Stream.of(titles).map(Column::normalize).collect(Collectors.toUnmodifiableSet());
  }
}
