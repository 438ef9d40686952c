package org.justonce.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how the launcher finds the reason for a failed start in the server's log. */
class StartLogTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[12/25/26, 1:00:00:000 UTC] 28 a.B E CWOWB2001E: threw: java.lang.IllegalArgumentException: justonce.a: is \"b\"",
        "{\"message\":\"CWOWB2001E: threw: java.lang.IllegalArgumentException: justonce.a: is \\\"b\\\"\\n\\tat a.B\\nCaused by: java.lang.IllegalArgumentException: is\",\"loglevel\":\"ERROR\"}"
      })
  void theReasonIsTheMessageOfTheApplicationsException(String line) {
    StartLog log = new StartLog();
    log.parseLine(line);
    assertThat(log.parseLine("\tat a.B.c(B.java:1)")).as("is the line printed").isFalse();
    log.parseLine("[ERROR   ] CWWKZ0002E: An exception occurred while starting the application");
    log.parseLine("[AUDIT   ] CWWKF0011I: The justonce server is ready");

    assertThat(List.of(log.hasStarted(), log.hasFailed())).containsExactly(false, true);
    assertThat(log.failureReason()).isEqualTo("justonce.a: is \"b\"");
  }

  @Test
  void theJvmsNoteOnItsCompilerDirectivesIsNeitherPrintedNorAReason() {
    StartLog log = new StartLog();
    assertThat(log.parseLine("1 compiler directives added")).isFalse();
    assertThat(log.failureReason()).isEqualTo("the server has ended without a word");
  }
}
