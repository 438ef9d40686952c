package org.justonce.launcher;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads from the lines of a starting Open Liberty, simple or JSON, whether it has started, and why
 * not.
 */
final class StartLog {

  /** Up to the end of the line, which JSON has as an escape, or of its text in JSON. */
  private static final String REST = "((?:(?!\\\\n|\",\").)++)";

  /** The application says what is wrong by these; the innermost comes last. */
  private static final Pattern OWN_WORDS =
      Pattern.compile(".*Illegal(?:Argument|State)Exception: " + REST);

  private static final Pattern ERROR = Pattern.compile("\\b[A-Z]{4,5}[0-9]{4}E: " + REST);
  private static final Pattern APPLICATION_FAILED =
      Pattern.compile("CWWKZ(0002E|0004E|0012I|0014W|0106E)");

  /** The server's own progress, and that a failure was noted in a file. */
  private static final Pattern NOISE = Pattern.compile("\\b[A-Z2]{4,5}[0-9]{4}[AI]: ");

  private static final Pattern ENTRY = Pattern.compile("[\\[{].*");

  private boolean hasApplication;
  private boolean hasServer;
  private boolean hasFailed;
  private String ownWords;

  private String firstError;
  private String lastOfTheJvm = "the server has ended without a word";

  /**
   * Takes the next line.
   *
   * @return whether it is worth showing: stack traces, and what follows on a failure, are only in
   *     the log file
   */
  boolean take(String line) {
    hasApplication |= line.contains("CWWKZ0001I");
    hasServer |= line.contains("CWWKF0011I");
    hasFailed |= APPLICATION_FAILED.matcher(line).find();
    // without the stack trace that JSON has in the same line
    Matcher own = OWN_WORDS.matcher(line.split("\\\\n", 2)[0]);
    if (ownWords == null && !line.contains("FFDC1015I") && own.lookingAt()) {
      ownWords = own.group(1);
    }
    Matcher error = ERROR.matcher(line);
    if (firstError == null && error.find()) {
      firstError = error.group(1);
    }
    boolean isEntry = ENTRY.matcher(line).matches();
    if (!isEntry && !line.isBlank() && !line.startsWith("Error: ")) {
      lastOfTheJvm = line;
    }
    return isEntry && !hasFailed && !NOISE.matcher(line).find();
  }

  boolean hasStarted() {
    return hasApplication && hasServer;
  }

  boolean hasFailed() {
    return hasFailed;
  }

  /** The best reason that was told. */
  String reason() {
    String reason = ownWords != null ? ownWords : firstError != null ? firstError : lastOfTheJvm;
    return reason
        .replaceFirst(" ?DSRA0010E.*", "")
        .replace("\\\"", "\"")
        .replace("\\/", "/")
        .strip();
  }
}
