package org.justonce.launcher;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * What a setting may be.
 *
 * @param demand continues "must be"
 * @param test may throw for what it cannot read
 * @param isSecret whether a wrong value must not be shown
 */
record Rule(String demand, Predicate<String> test, boolean isSecret) {

  static Rule matching(String pattern, String demand) {
    return new Rule(demand, Pattern.compile(pattern).asMatchPredicate(), false);
  }

  static Rule oneOf(String... values) {
    return new Rule(String.join(" or ", values), List.of(values)::contains, false);
  }

  static Rule number(long least, long most) {
    return new Rule(
        "a whole number from " + least + " to " + most,
        text -> Long.parseLong(text) >= least && Long.parseLong(text) <= most,
        false);
  }

  static Rule atLeast(int least) {
    return new Rule(
        "a whole number, " + least + " or more", text -> Integer.parseInt(text) >= least, false);
  }

  /** The limits are in ISO 8601, and allowed themselves. */
  static Rule duration(String shortest, String longest) {
    return new Rule(
        "an ISO 8601 duration from " + shortest + " to " + longest,
        duration(shortest)
            .test
            .and(text -> Duration.parse(text).compareTo(Duration.parse(longest)) <= 0),
        false);
  }

  static Rule duration(String shortest) {
    return new Rule(
        "an ISO 8601 duration of " + shortest + " or more",
        text -> Duration.parse(text).compareTo(Duration.parse(shortest)) >= 0,
        false);
  }

  Rule inWholeSeconds() {
    return new Rule(
        demand + ", in whole seconds",
        test.and(text -> Duration.parse(text).toNanosPart() == 0),
        isSecret);
  }

  Rule secret() {
    return new Rule(demand, test, true);
  }

  /** Which setting, what it is, and what it must be; empty when the value is right. */
  Optional<String> fault(String variable, String value) {
    if (allows(value)) {
      return Optional.empty();
    }
    String is =
        isSecret ? "has another form (" + value.length() + " characters)" : "is '" + value + "'";
    return Optional.of(variable + " " + is + ", but must be " + demand);
  }

  private boolean allows(String value) {
    try {
      return test.test(value);
    } catch (RuntimeException e) {
      return false;
    }
  }
}
