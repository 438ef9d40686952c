package org.justonce.setting;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import javax.sql.DataSource;

/** Prints the results of the {@code check} command, one line each, and remembers the failures. */
public final class CheckReport {

  private final Consumer<String> output;
  private final List<String> failures = new ArrayList<>();
  private Optional<DataSource> database = Optional.empty();

  public CheckReport(Consumer<String> output) {
    this.output = output;
  }

  public void ok(String subject, String text) {
    print("ok", subject, text);
  }

  /** Reports something that deserves a look, but lets a node start and work. */
  public void warn(String subject, String text) {
    print("warning", subject, text);
  }

  public void fail(String subject, String text) {
    failures.add(text);
    print("FAILED", subject, text);
  }

  public void skip(String subject, String reason) {
    print("skipped", subject, reason);
  }

  /** Reports the text that the test returns, or its exception as a failure. True if it passed. */
  public boolean test(String subject, Callable<String> test) {
    try {
      ok(subject, test.call());
      return true;
    } catch (Exception e) {
      fail(subject, e.getMessage() == null ? e.toString() : e.getMessage());
      return false;
    }
  }

  /**
   * Returns whether the settings that a subject needs are valid, and otherwise skips the subject.
   *
   * @param variablesRegex matches the start of their variables after {@code JUSTONCE_}
   */
  public boolean requireValid(String subject, String variablesRegex) {
    Pattern variables = Pattern.compile("JUSTONCE_(" + variablesRegex + ")");
    boolean isValid = failures.stream().noneMatch(text -> variables.matcher(text).lookingAt());
    if (!isValid) {
      skip(subject, "correct its settings first");
    }
    return isValid;
  }

  /** Offers the database to later checks. */
  public void databasePassed(DataSource dataSource) {
    database = Optional.of(dataSource);
  }

  /** The PostgreSQL database, if its checks have passed. It may have no tables yet. */
  public Optional<DataSource> database() {
    return database;
  }

  public int failureCount() {
    return failures.size();
  }

  private void print(String result, String subject, String text) {
    output.accept(
        "%-7s  %s: %s"
            .formatted(result, subject, text)
            .replaceAll(" *\\p{Cntrl}[\\p{Cntrl} ]*", " "));
  }
}
