package org.justonce.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.fixture.LoggedLines;
import org.justonce.platform.Log;

class LogTest {

  private final Log log = Log.of(LogTest.class);
  @AutoClose private final LoggedLines logged = new LoggedLines(LogTest.class);

  private static List<String> printed(Throwable thrown) {
    StringWriter text = new StringWriter();
    thrown.printStackTrace(new PrintWriter(text, true));
    return text.toString().lines().toList();
  }

  @ParameterizedTest
  @ValueSource(
      ints = {'\n', '\r', 0, '\t', 0x1b, 0x7f, 0x85, 0x9b, 0x2028, 0x2029, 0x202e, 0x200b, 0xd800})
  void noCharacterBeginsALineOrSteersATerminal(int character) {
    log.warn("id" + Character.toString(character) + "[forged]");
    assertThat(logged.records())
        .singleElement()
        .extracting(LogRecord::getMessage)
        .isEqualTo("id [forged]");
  }

  @Test
  void otherTextStaysAsItIs() {
    log.info("order é 日本 😀 {0} 100%");
    assertThat(logged.records())
        .singleElement()
        .extracting(LogRecord::getMessage)
        .isEqualTo("order é 日本 😀 {0} 100%");
  }

  @Test
  void aLineIsBoundedAndEndsWithNoHalfCharacter() {
    log.warn("x".repeat(999) + "😀" + "y".repeat(1_000_000));
    assertThat(logged.records())
        .singleElement()
        .extracting(LogRecord::getMessage)
        .isEqualTo("x".repeat(999) + "  [cut]");
  }

  @Test
  void noExceptionBringsALineOfItsOwnWhateverItsCausesSay() {
    Throwable cause = new IllegalArgumentException("Detail: Key (id)=(a\n[forged] b) exists.");
    IllegalStateException thrown = new IllegalStateException("outer\r\n[forged]", cause);
    thrown.addSuppressed(new IllegalStateException("beside\n[forged]" + "z".repeat(5_000)));
    log.error("failed", thrown);
    List<String> lines = printed(logged.records().get(0).getThrown());
    assertThat(lines)
        .noneMatch(line -> line.startsWith("[forged]"))
        .allMatch(line -> line.length() < 1_100)
        .contains(
            "java.lang.IllegalStateException: outer  [forged]",
            "Caused by: java.lang.IllegalArgumentException: Detail: Key (id)=(a [forged] b) exists.")
        .anyMatch(line -> line.contains(LogTest.class.getName()))
        .anyMatch(line -> line.contains("Suppressed: java.lang.IllegalStateException: beside "));
  }

  @Test
  void exceptionsThatCauseEachOtherAreWrittenOnce() {
    IllegalStateException one = new IllegalStateException("one");
    IllegalStateException two = new IllegalStateException("two", one);
    one.initCause(two);
    log.warn("failed", one);
    assertThat(printed(logged.records().get(0).getThrown()))
        .contains("java.lang.IllegalStateException: one");
    assertThat(logged.records().get(0).getThrown().getCause().getCause()).isNull();
  }

  @Test
  void nothingIsPreparedForALevelThatNobodyReads() {
    log.trace("unseen", new IllegalStateException());
    assertThat(logged.records()).isEmpty();
    Logger logger = Logger.getLogger(LogTest.class.getName());
    logger.setLevel(Level.FINE);
    log.trace("seen", new IllegalStateException());
    logger.setLevel(null);
    assertThat(logged.records()).hasSize(1);
  }
}
