package org.justonce.demo;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.demo.provider.TestProvider;
import org.justonce.demo.web.Reply;
import org.justonce.demo.web.WebServer;
import org.justonce.fixture.Ports;

/** Tests what the shop and the demo say when they cannot start. A stub stands in for Justonce. */
class StartupTest {

  private static final Reply READY =
      Reply.text(200, "{\"checks\":[{\"name\":\"schema\",\"status\":\"UP\"}],\"status\":\"UP\"}");
  private static final Reply STARTING = Reply.text(503, "{\"checks\":[],\"status\":\"DOWN\"}");
  private static final Reply NOT_FOUND = Reply.text(404, "Context Root Not Found");
  private static final Duration ONE_HOUR = Duration.ofHours(1);
  private static final Duration ONE_SECOND = Duration.ofSeconds(1);

  private final AtomicReference<Reply> health = new AtomicReference<>(READY);
  private final AtomicLong clockNanos = new AtomicLong();
  private final Map<String, String> environment = new HashMap<>();
  private final ByteArrayOutputStream output = new ByteArrayOutputStream();
  private final PrintStream out = new PrintStream(output, true, UTF_8);
  @AutoClose private WebServer stub;

  @BeforeEach
  void startStub(@TempDir Path dataFolder) throws IOException {
    stub = new WebServer(0);
    stub.on("GET /health/ready", request -> health.get());
    stub.on("GET /api/v1/products", request -> Reply.text(401, "The API key is unknown."));
    stub.start();
    setPort("JUSTONCE_HTTP_PORT", stub.address().getPort());
    setPort("DEMO_PROVIDER_PORT", Ports.free());
    setPort("DEMO_SHOP_PORT", Ports.free());
    environment.put("DEMO_DATA_DIR", dataFolder.toString());
  }

  @Test
  void nothingIsPrintedForAServerThatIsReady() {
    assertThat(waitFor(stub.address()).isReady()).isTrue();
    assertThat(lines()).isEmpty();
  }

  @Test
  void theCauseIsPrintedAtOnceAndAgainOnlyWhenItChanges() {
    ServerWait wait = waitFor(stub.address());
    for (Reply response : List.of(NOT_FOUND, NOT_FOUND, STARTING, STARTING)) {
      health.set(response);
      assertThat(wait.isReady()).isFalse();
    }
    health.set(READY);

    assertThat(wait.isReady()).isTrue();
    String prefix = "Waiting for Justonce at " + stub.address() + " (./mvnw liberty:run starts it)";
    assertThat(lines())
        .containsExactly(
            prefix + ": something listens there that does not respond like Justonce.",
            prefix + ": it is not ready.");
  }

  @Test
  void aServerThatDoesNotListenYetGetsTheWholeListenTimeout() {
    assertGivesUp(
        waitFor(loopback(Ports.free())),
        ONE_HOUR,
        "nothing listens there. Start it with ./mvnw liberty:run");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "404 | Not Found",
        "200 | <html>Another application</html>",
        "200 | {\"checks\":[],\"status\":\"UP\"}",
        "503 | Service Unavailable"
      })
  void anotherProgramOnTheServersPortIsNamed(int status, String body) {
    health.set(Reply.text(status, body));

    assertGivesUp(
        waitFor(stub.address()),
        Duration.ofMinutes(1),
        "does not respond like Justonce. Stop that program");
  }

  @Test
  void aProgramThatNeverRespondsIsNamed() throws IOException {
    try (ServerSocket silent = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
      URI address = loopback(silent.getLocalPort());

      assertGivesUp(
          new ServerWait(address, ONE_HOUR, Duration.ofMillis(50), out, clockNanos::get),
          Duration.ofMinutes(5),
          "but does not respond. Stop that program");
    }
  }

  @Test
  void theTimeForBecomingReadyBeginsWhenJustonceFirstResponds() {
    ServerWait wait = waitFor(stub.address());
    health.set(NOT_FOUND);
    assertThat(wait.isReady()).isFalse();
    clockNanos.addAndGet(ONE_HOUR.toNanos());
    health.set(STARTING);

    assertGivesUp(wait, Duration.ofMinutes(5), "it is not ready. Fix the error");
  }

  @Test
  void theShopAndTheDemoExplainARejectedApiKey() {
    String cause = "Justonce at " + stub.address() + " rejects a development API key. If";

    assertThatThrownBy(() -> Sandbox.start(environment, out))
        .isInstanceOf(DemoException.class)
        .hasMessageContaining(cause);
    assertThat(Demo.run(environment, out)).isEqualTo(Demo.EXIT_ABORTED);
    assertThat(output.toString(UTF_8)).contains(cause);
  }

  @Test
  void theDemoStopsAtOnceIfNothingListens() {
    setPort("JUSTONCE_HTTP_PORT", Ports.free());

    assertThat(Demo.run(environment, out)).isEqualTo(Demo.EXIT_ABORTED);
    assertThat(output.toString(UTF_8))
        .contains("nothing listens there. Start it with ./mvnw liberty:run");
  }

  @ParameterizedTest
  @ValueSource(strings = {"DEMO_SHOP_PORT", "DEMO_PROVIDER_PORT"})
  void aTakenPortStopsTheShopBeforeItAsksTheServer(String variable) {
    setPort(variable, stub.address().getPort());

    assertThatThrownBy(() -> Sandbox.start(environment, out))
        .isInstanceOf(DemoException.class)
        .hasMessageContainingAll("port " + stub.address().getPort(), "is taken", variable);
  }

  @Test
  void theDemoSharesARunningTestProviderButNotAnotherProgramsPort() {
    Addresses addresses = Addresses.of(environment);
    try (TestProvider running = CardProvider.startTestProvider(addresses)) {
      new CardProvider(addresses).close();
      assertThat(Ports.isFree(running.address().getPort())).isFalse();
    }
    setPort("DEMO_PROVIDER_PORT", stub.address().getPort());

    assertThatThrownBy(() -> new CardProvider(Addresses.of(environment)))
        .isInstanceOf(DemoException.class)
        .hasMessageContainingAll("is taken", "DEMO_PROVIDER_PORT");
  }

  private void assertGivesUp(ServerWait wait, Duration timeout, String causeAndRemedy) {
    assertThat(wait.isReady()).isFalse();
    clockNanos.addAndGet(timeout.minus(ONE_SECOND).toNanos());
    assertThat(wait.isReady()).isFalse();
    clockNanos.addAndGet(ONE_SECOND.toNanos());
    assertThatThrownBy(wait::isReady)
        .isInstanceOf(DemoException.class)
        .hasMessageContaining(causeAndRemedy);
  }

  private ServerWait waitFor(URI server) {
    return new ServerWait(server, ONE_HOUR, Duration.ofMinutes(1), out, clockNanos::get);
  }

  private void setPort(String variable, int port) {
    environment.put(variable, String.valueOf(port));
  }

  private List<String> lines() {
    return output.toString(UTF_8).lines().toList();
  }

  private static URI loopback(int port) {
    return URI.create("http://127.0.0.1:" + port);
  }
}
