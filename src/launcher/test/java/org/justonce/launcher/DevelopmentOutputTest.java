package org.justonce.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what the development server's supervisor makes of Maven's output, with real lines. */
class DevelopmentOutputTest {

  private static final String SERVER = "[INFO] [1/4/27, 20:55:29:869 UTC] 00000027 a.B ";
  private static final String LAUNCHING = "[INFO] Launching justonce (Open Liberty 26.0.0.3)";
  private static final String LISTENING =
      SERVER
          + "A CWWKT0016I: Web application available (default_host): http://localhost:9180/openapi/ui/";
  private static final String APPLICATION_STARTED =
      SERVER + "A CWWKZ0001I: Application justonce started in 15.241 seconds.";
  private static final String SERVER_STARTED =
      SERVER + "A CWWKF0011I: The justonce server is ready to run a smarter planet.";
  private static final String APPLICATION_FAILED =
      SERVER + "E CWWKZ0002E: An exception occurred while starting the application justonce.";

  private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

  private DevelopmentOutput outputOf(Map<String, String> environment, String... mavenLines) {
    DevelopmentOutput output =
        new DevelopmentOutput(
            Path.of("project"),
            Settings.of(environment, new Properties()),
            new PrintStream(printed, true, UTF_8));
    Stream.of(mavenLines).forEach(output::accept);
    return output;
  }

  private DevelopmentOutput outputOf(String... mavenLines) {
    return outputOf(Map.of("JUSTONCE_DEV_DATA", "true"), mavenLines);
  }

  @Test
  void aStartEndsWithTheAddressesTheLoginAndTheNextCommand() {
    outputOf(
        "[INFO] Downloading from central: one.jar",
        "[INFO] Downloading from central: two.jar",
        "[WARNING] maven-compiler-plugin:compile goal has multiple execution configurations (default to \"development-server\" execution)",
        "[INFO] Copying 1 file to lib/broker",
        "",
        LAUNCHING,
        LISTENING,
        APPLICATION_STARTED,
        SERVER_STARTED);

    assertThat(printed.toString(UTF_8))
        .isEqualToNormalizingNewlines(
            """
            Downloading what is missing: about 400 MB for a first start.
            Starting the server. Its log is %s

            Justonce is ready. Ctrl-C stops it.
              Console        http://127.0.0.1:9180/admin/
              API reference  http://127.0.0.1:9180/openapi/ui/
              Log in with    the API key demo-key-ops

            Next, start the example shop in a second terminal: JUSTONCE_HTTP_PORT=9180 ./mvnw -q -Pshop
            """
                .formatted(
                    Path.of("project", DevelopmentCheck.SERVER_FOLDER, "logs/messages.log")));
  }

  @Test
  void onTheDefaultPortTheShopsCommandNeedsNoVariable() {
    outputOf(LAUNCHING, LISTENING.replace("9180", "9080"), APPLICATION_STARTED, SERVER_STARTED);

    assertThat(printed.toString(UTF_8)).contains("terminal: ./mvnw -q -Pshop");
  }

  @Test
  void aLogInJsonGivesTheSameAddressAndWithoutDevelopmentDataNoLogin() {
    outputOf(
        Map.of(),
        LAUNCHING,
        "[INFO] {\"message\":\"CWWKT0016I: Web application available (default_host): http:\\/\\/localhost:9180\\/openapi\\/ui\\/\"}",
        APPLICATION_STARTED,
        SERVER_STARTED);

    assertThat(printed.toString(UTF_8))
        .contains("http://127.0.0.1:9180/admin/")
        .doesNotContain("demo-key-ops");
  }

  @ParameterizedTest
  @ValueSource(strings = {LISTENING, APPLICATION_STARTED, SERVER_STARTED})
  void theServerIsNotCalledReadyWhileAPartOfItsStartIsMissing(String missing) {
    DevelopmentOutput output =
        outputOf(LAUNCHING, "[INFO] CWWKM2010I: Searching for CWWKF0011I and CWWKZ0001I in a log.");
    Stream.of(LISTENING, APPLICATION_STARTED, SERVER_STARTED)
        .filter(line -> !line.equals(missing))
        .forEach(output::accept);

    assertThat(printed.toString(UTF_8)).doesNotContain("ready");
  }

  @Test
  void warningsAndErrorsPassBeforeAndAfterTheStart() {
    outputOf(
        "[ERROR] Order.java:[5,27] cannot find symbol",
        "  symbol:   class Money",
        LAUNCHING,
        "[INFO] \u001b[33m[1/4/27] 0000002b a.B W AMQ222210: Storage usage is high\u001b[0m",
        LISTENING,
        APPLICATION_STARTED,
        SERVER_STARTED,
        SERVER + "E A job has failed",
        "[INFO] \tat a.B.run(B.java:1)");

    assertThat(printed.toString(UTF_8))
        .containsSubsequence(
            "cannot find symbol",
            "class Money",
            "Storage usage is high",
            "is ready",
            "A job has failed",
            "at a.B.run")
        .doesNotContain("\u001b");
  }

  @ParameterizedTest
  @CsvSource({
    "CWWKO0221E, The socket bind did not succeed for host 127.0.0.1 and port 9080",
    "AMQ224104, 'Error starting the Acceptor tcp {scheme=tcp, port=61616, host=127.0.0.1}'"
  })
  void aPortThatIsTakenDuringTheBuildFailsTheStart(String code, String text) {
    DevelopmentOutput output =
        outputOf(
            LAUNCHING,
            LISTENING,
            SERVER + "E " + code + ": " + text,
            APPLICATION_STARTED,
            SERVER_STARTED);

    assertThat(output.failureReason()).startsWith(text + ". Free that port, or choose another");
    assertThat(printed.toString(UTF_8)).doesNotContain("ready");
  }

  @Test
  void ctrlCDuringTheStartIsNoFailure() {
    DevelopmentOutput output =
        outputOf(LAUNCHING, SERVER + "A CWWKE0085I: The JVM is exiting.", APPLICATION_FAILED);

    assertThat(output.hasFailed()).isFalse();
    assertThat(printed.toString(UTF_8).strip()).endsWith("Stopping the server.");
  }

  @Test
  void aWrongSettingIsGivenAsTheReasonOfAFailedApplication() {
    assertThat(
            outputOf(Map.of("JUSTONCE_IDEMPOTENCY_LEASE", "soon"), LAUNCHING, APPLICATION_FAILED)
                .failureReason())
        .startsWith("JUSTONCE_IDEMPOTENCY_LEASE is 'soon'");
  }

  @Test
  void theMissingOpenApiDocumentDoesNotHideTheReason() {
    assertThat(
            outputOf(LAUNCHING, SERVER + "E CWWKO1661E: No OpenAPI document", APPLICATION_FAILED)
                .failureReason())
        .startsWith("An exception occurred while starting");
  }

  @Test
  void mavenLogsTheServersOutputEvenIfTheUserAsksForQuiet() {
    assertThat(DevelopmentServer.mavenCommand(List.of("mvn", "-q", "liberty:run")))
        .containsExactly("mvn", "--batch-mode", "-Dliberty-log-level=info", "liberty:run");
  }

  @Test
  @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void mavenIsStoppedWhenTheApplicationFails() {
    // Like Maven with a running server, this command would go on for good.
    List<String> maven =
        List.of(
            "sh", "-c", "echo \"$0\"; echo \"$1\"; exec sleep 600", LAUNCHING, APPLICATION_FAILED);

    assertThatThrownBy(() -> DevelopmentServer.run(maven, outputOf()))
        .isInstanceOf(StartFailure.class)
        .hasMessageContainingAll("An exception occurred", "messages.log");
  }

  @Test
  void aFailedBuildEndsWithMavensExitStatus()
      throws IOException, InterruptedException, StartFailure {
    List<String> maven = List.of("sh", "-c", "echo '[ERROR] COMPILATION ERROR'; exit 3");

    assertThat(DevelopmentServer.run(maven, outputOf())).isEqualTo(3);
    assertThat(printed.toString(UTF_8)).contains("COMPILATION ERROR");
  }
}
