package org.justonce.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.fixture.Ports;

/** Tests the checks before the development server's start. {@code QuickStartIT} has the locks. */
class DevelopmentCheckTest {

  private static final String OPTION = "-Dliberty.bootstrap.justonce.";

  @TempDir private Path project;

  @BeforeEach
  void copyThePom() throws IOException {
    Path copy = project.resolve(DevelopmentCheck.SERVER_POM);
    Files.createDirectories(copy.getParent());
    Files.copy(Path.of(DevelopmentCheck.SERVER_POM), copy);
  }

  /** Checks a start on free ports, unless the given options choose others. */
  private void verify(String... options) throws IOException, StartFailure {
    List<String> arguments = new ArrayList<>();
    arguments.add(OPTION + "broker.acceptor=tcp://127.0.0.1:" + Ports.free());
    arguments.addAll(List.of(options));
    Map<String, String> environment = Map.of("JUSTONCE_HTTP_PORT", String.valueOf(Ports.free()));
    verify(arguments, environment);
  }

  private void verify(List<String> arguments, Map<String, String> environment)
      throws IOException, StartFailure {
    DevelopmentCheck.verify(
        project, DevelopmentCheck.settings(project, arguments, environment), arguments);
  }

  @Test
  void anOptionOverridesThePomAndThePomOverridesTheEnvironment() throws IOException {
    Map<String, String> environment =
        Map.of("JUSTONCE_HTTP_PORT", "9180", "JUSTONCE_DATA_DIR", "elsewhere");

    Settings settings =
        DevelopmentCheck.settings(
            project, List.of("liberty:run", OPTION + "broker.kind=remote"), environment);

    assertThat(settings.address()).isEqualTo("http://127.0.0.1:9180");
    assertThat(settings.dataFolder()).isEqualTo(project.resolve(".data"));
    assertThat(settings.get("broker.acceptor")).contains("tcp://127.0.0.1:61616");
    assertThat(settings.brokerKind()).isEqualTo("remote");
  }

  @ParameterizedTest
  @CsvSource({"true, false", "false, true", "true, true"})
  void takenPortsAreNamedWithOneCommandThatAvoidsThemAll(boolean isHttpTaken, boolean isBrokerTaken)
      throws IOException {
    try (ServerSocket http = listen();
        ServerSocket broker = listen()) {
      int httpPort = isHttpTaken ? http.getLocalPort() : Ports.free();
      int brokerPort = isBrokerTaken ? broker.getLocalPort() : Ports.free();
      List<String> arguments =
          List.of(
              "liberty:dev",
              OPTION + "http.port=" + httpPort,
              OPTION + "broker.acceptor=tcp://127.0.0.1:" + brokerPort);

      String message = catchThrowable(() -> verify(arguments, Map.of())).getMessage();

      assertThat(message.contains("HTTP needs 127.0.0.1:" + httpPort)).isEqualTo(isHttpTaken);
      assertThat(message.contains("broker needs 127.0.0.1:" + brokerPort)).isEqualTo(isBrokerTaken);
      Matcher remedy =
          Pattern.compile("run: JUSTONCE_HTTP_PORT=(\\d+) \\./mvnw (liberty:dev .*)")
              .matcher(message);
      assertThat(remedy.find()).as(message).isTrue();
      List<String> newArguments = List.of(remedy.group(2).split(" ", -1));
      assertThatCode(() -> verify(newArguments, Map.of("JUSTONCE_HTTP_PORT", remedy.group(1))))
          .doesNotThrowAnyException();
    }
  }

  @Test
  void theRemedyQuotesAnArgumentWithASpace() throws IOException {
    try (ServerSocket taken = listen()) {
      assertThatThrownBy(
              () -> verify(OPTION + "http.port=" + taken.getLocalPort(), "-Dnote=Ann's shop"))
          .hasMessageEndingWith(" '-Dnote=Ann'\\''s shop'");
    }
  }

  private static ServerSocket listen() throws IOException {
    return new ServerSocket(Ports.free(), 1, InetAddress.getLoopbackAddress());
  }

  @Test
  void theAcceptorsPortMayBeTakenIfTheBrokerIsNotEmbedded() throws IOException {
    try (ServerSocket taken = listen()) {
      String acceptor = OPTION + "broker.acceptor=tcp://127.0.0.1:" + taken.getLocalPort();
      assertThatCode(() -> verify(acceptor, OPTION + "broker.kind=remote"))
          .doesNotThrowAnyException();
    }
  }

  @Test
  void aPortThatIsNoNumberIsReported() {
    assertThatThrownBy(() -> verify(OPTION + "http.port=http"))
        .isInstanceOf(StartFailure.class)
        .hasMessageContaining("the port of HTTP is 'http', but must be a whole number");
  }

  @Test
  void theLockFilesOfAKilledServerDoNotPreventAStart() throws IOException {
    for (String file :
        List.of(".data/derby/dbex.lck", DevelopmentCheck.SERVER_FOLDER + "/workarea/.sLock")) {
      Files.createDirectories(project.resolve(file).getParent());
      Files.createFile(project.resolve(file));
    }

    assertThatCode(this::verify).doesNotThrowAnyException();
  }
}
