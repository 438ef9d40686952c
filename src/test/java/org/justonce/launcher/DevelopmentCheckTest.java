package org.justonce.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.it.rig.Ports;

/** Tests the checks before the development server's start. {@code QuickStartIT} has the locks. */
class DevelopmentCheckTest {

  private static final String OPTION = "-Dliberty.bootstrap.justonce.";

  @TempDir private Path project;

  @BeforeEach
  void copyThePom() throws IOException {
    Files.copy(Path.of("pom.xml"), project.resolve("pom.xml"));
  }

  /** Checks a start on free ports, unless the given options choose others. */
  private void verify(String... options) throws IOException, StartFailure {
    List<String> arguments = new ArrayList<>();
    arguments.add(OPTION + "broker.acceptor=tcp://127.0.0.1:" + Ports.free());
    arguments.addAll(List.of(options));
    Map<String, String> environment = Map.of("JUSTONCE_HTTP_PORT", String.valueOf(Ports.free()));
    DevelopmentCheck.verify(project, DevelopmentCheck.settings(project, arguments, environment));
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
  @CsvSource({
    "http.port=, for HTTP, JUSTONCE_HTTP_PORT=",
    "broker.acceptor=tcp://127.0.0.1:, for its broker, justonce.broker.acceptor="
  })
  void aTakenPortIsNamedWithItsRemedy(String option, String purpose, String remedy)
      throws IOException {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      assertThatThrownBy(() -> verify(OPTION + option + taken.getLocalPort()))
          .isInstanceOf(StartFailure.class)
          .hasMessageContainingAll("127.0.0.1:" + taken.getLocalPort(), purpose, remedy);
    }
  }

  @Test
  void theAcceptorsPortMayBeTakenIfTheBrokerIsNotEmbedded() throws IOException {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      String acceptor = OPTION + "broker.acceptor=tcp://127.0.0.1:" + taken.getLocalPort();
      assertThatCode(() -> verify(acceptor, OPTION + "broker.kind=remote"))
          .doesNotThrowAnyException();
    }
  }

  @Test
  void aPortThatIsNoNumberIsReported() {
    assertThatThrownBy(() -> verify(OPTION + "http.port=http"))
        .isInstanceOf(StartFailure.class)
        .hasMessageContaining("127.0.0.1:http for HTTP (that is no port number)");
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
