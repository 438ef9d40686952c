package org.justonce.setting;

import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * A validation rule for the value of a setting.
 *
 * @param requirement the words after "must be" in an error message, such as "true or false"
 * @param test accepts valid values; an exception from it also means that the value is invalid
 * @param isSecret whether error messages must hide the value
 */
public record Rule(String requirement, Predicate<String> test, boolean isSecret) {

  private static final String HEADER = " *[!#$%&'*+.^_`|~0-9A-Za-z-]+ *";
  private static final String NETWORK =
      " *([0-9]{1,3}(\\.[0-9]{1,3}){3}|[0-9a-fA-F]*:[0-9a-fA-F:.]+)(/[0-9]{1,3})? *";

  static final Rule TEXT = matching("(?s).*", "a text");
  static final Rule BOOLEAN = oneOf("true", "false");
  static final Rule PORT = number(1, 65535);
  static final Rule POSITIVE_DURATION = duration("PT0.001S");
  static final Rule RETENTION = duration("PT1S", "P3650D");
  static final Rule HOST = matching("[^\\s/@]+", "a host name or address, not a URL").secret();
  static final Rule URL =
      matching(
              "https?://[^\\s/@?#]+(/[^\\s?#]*)?",
              "an http or https URL without user, query and fragment")
          .secret();
  static final Rule TOKEN = matching("[!-~]+", "visible ASCII characters").secret();
  static final Rule HEADER_NAME = matching(HEADER, "a header's name");
  static final Rule HEADER_NAMES = listOf(HEADER, "header names, separated by commas");
  static final Rule NETWORKS =
      listOf(NETWORK, "IP addresses or ranges such as 10.1.0.0/16, separated by commas");
  static final Rule LIBERTY_DURATION =
      matching("[0-9]+|([0-9]+(ms|s|m|h|d))+", "a duration such as 5s, 1m30s or 500ms");
  static final Rule ZONE =
      new Rule("a time zone such as Europe/Berlin", zone -> ZoneId.of(zone) != null, false);

  static Rule listOf(String pattern, String requirement) {
    return matching(pattern + "(," + pattern + ")*", requirement);
  }

  public static Rule matching(String pattern, String requirement) {
    return new Rule(requirement, Pattern.compile(pattern).asMatchPredicate(), false);
  }

  static Rule oneOf(String... values) {
    return new Rule(String.join(" or ", values), List.of(values)::contains, false);
  }

  public static Rule number(long min, long max) {
    return new Rule(
        "a whole number from " + min + " to " + max,
        text -> Long.parseLong(text) >= min && Long.parseLong(text) <= max,
        false);
  }

  static Rule atLeast(int min) {
    return new Rule(
        "a whole number, " + min + " or more", text -> Integer.parseInt(text) >= min, false);
  }

  /** Both limits are inclusive, and in ISO 8601. */
  static Rule duration(String min, String max) {
    return new Rule(
        "an ISO 8601 duration from " + min + " to " + max,
        duration(min).test.and(text -> Duration.parse(text).compareTo(Duration.parse(max)) <= 0),
        false);
  }

  static Rule duration(String min) {
    return new Rule(
        "an ISO 8601 duration of " + min + " or more",
        text -> Duration.parse(text).compareTo(Duration.parse(min)) >= 0,
        false);
  }

  Rule inWholeSeconds() {
    return new Rule(
        requirement + ", in whole seconds",
        test.and(text -> Duration.parse(text).toNanosPart() == 0),
        isSecret);
  }

  public Rule secret() {
    return new Rule(requirement, test, true);
  }

  /** Returns an error message that names the setting; empty if the value is valid. */
  public Optional<String> validate(String variable, String value) {
    if (allows(value)) {
      return Optional.empty();
    }
    String actual =
        isSecret ? "has another form (" + value.length() + " characters)" : "is '" + value + "'";
    return Optional.of(variable + " " + actual + ", but must be " + requirement);
  }

  private boolean allows(String value) {
    try {
      return test.test(value);
    } catch (RuntimeException e) {
      return false;
    }
  }
}
