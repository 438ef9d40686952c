package org.justonce.launcher;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses the console output of a starting Open Liberty, in simple or JSON format, to find out
 * whether the start succeeded or why it failed.
 */
final class StartLog {

  /** Captures text up to a line end, an escaped newline, or the end of a JSON string. */
  private static final String MESSAGE_TEXT = "((?:(?!\\\\n|\",\").)++)";

  /** Captures the message of the last application exception in a line: the root cause. */
  private static final Pattern APPLICATION_ERROR =
      Pattern.compile(".*Illegal(?:Argument|State)Exception: " + MESSAGE_TEXT);

  /** Leaves out the missing OpenAPI document, which is logged before the error that caused it. */
  private static final Pattern ERROR =
      Pattern.compile("\\b(?!CWWKO1661E)[A-Z]{4,5}[0-9]{4}E: " + MESSAGE_TEXT);

  private static final Pattern APPLICATION_FAILED =
      Pattern.compile("CWWKZ(0002E|0004E|0012I|0014W|0106E)");

  /** Matches Open Liberty's audit and information messages. */
  private static final Pattern INFO_MESSAGE = Pattern.compile("\\b[A-Z2]{4,5}[0-9]{4}[AI]: ");

  private static final Pattern LOG_ENTRY = Pattern.compile("[\\[{].*");

  /** Matches lines of the JVM that do not say why it has ended. */
  private static final Pattern NO_REASON =
      Pattern.compile("\\s*|Error: .*|\\d+ compiler directives added");

  private boolean applicationStarted;
  private boolean serverStarted;
  private boolean hasFailed;
  private String applicationError;

  private String firstError;
  private String lastJvmMessage = "the server has ended without a word";

  /**
   * Parses the next line.
   *
   * @return whether to print the line; informational messages, stack traces and lines after a
   *     failure are only in the log file
   */
  boolean parseLine(String line) {
    applicationStarted |= line.contains("CWWKZ0001I");
    serverStarted |= line.contains("CWWKF0011I");
    hasFailed |= APPLICATION_FAILED.matcher(line).find();
    // Cut off the stack trace, which the JSON format has in the same line.
    Matcher exception = APPLICATION_ERROR.matcher(line.split("\\\\n", 2)[0]);
    if (applicationError == null && !line.contains("FFDC1015I") && exception.lookingAt()) {
      applicationError = exception.group(1);
    }
    Matcher error = ERROR.matcher(line);
    if (firstError == null && error.find()) {
      firstError = error.group(1);
    }
    boolean isLogEntry = LOG_ENTRY.matcher(line).matches();
    if (!isLogEntry && !NO_REASON.matcher(line).matches()) {
      lastJvmMessage = line;
    }
    return isLogEntry && !hasFailed && !INFO_MESSAGE.matcher(line).find();
  }

  boolean hasStarted() {
    return applicationStarted && serverStarted;
  }

  boolean hasFailed() {
    return hasFailed;
  }

  /** The most specific reason for the failure that the output contained. */
  String failureReason() {
    String reason =
        applicationError != null
            ? applicationError
            : firstError != null ? firstError : lastJvmMessage;
    return reason
        .replaceFirst(" ?DSRA0010E.*", "") // Drops the appended SQLState and error code.
        .replace("\\\"", "\"")
        .replace("\\/", "/")
        .strip();
  }
}
