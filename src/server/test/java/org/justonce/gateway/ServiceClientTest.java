package org.justonce.gateway;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.justonce.idempotency.replay.StoredResponse;
import org.justonce.idempotency.replay.StoredResponse.Header;
import org.justonce.it.rig.Receiver;
import org.justonce.it.rig.TestCertificate;
import org.justonce.outbound.JvmDefaults;
import org.justonce.outbound.OutboundProxy;

/** Tests that the gateway sends a request unchanged, and only to the route's service. */
@Timeout(value = 90, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ServiceClientTest {

  private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(2);
  private final JvmDefaults jvm = new JvmDefaults();

  private record Exchange(List<String> requestLines, StoredResponse response) {}

  @AfterEach
  void tearDown() {
    jvm.close();
    threads.shutdownNow();
  }

  private StoredResponse send(String url, String target, Header... headers)
      throws NoResponseException {
    Map<String, String> settings = Map.of("justonce.gateway.routes.shop.url", url);
    Route route =
        GatewaySettings.read(settings.keySet(), name -> Optional.ofNullable(settings.get(name)))
            .routes()
            .getFirst();
    ServiceRequest request = new ServiceRequest("GET", target, List.of(headers), Upload.EMPTY);
    try (ServiceClient client = new ServiceClient(route, 100, threads, OutboundProxy.none());
        ServiceResponse response = client.send(URI.create(url), request)) {
      return response.head();
    }
  }

  /** Sends a request to a socket, which responds with the request's header {@code X-Own}. */
  private Exchange exchange(String target, Header... headers) throws Exception {
    try (ServerSocket service = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Future<List<String>> lines = threads.submit(() -> respond(service));
      StoredResponse response = send("http://127.0.0.1:" + service.getLocalPort(), target, headers);
      return new Exchange(
          lines.get().stream().filter(line -> !line.matches("(Host|Connection): .*")).toList(),
          response);
    }
  }

  private static List<String> respond(ServerSocket service) throws IOException {
    try (Socket connection = service.accept()) {
      BufferedReader request =
          new BufferedReader(new InputStreamReader(connection.getInputStream(), ISO_8859_1));
      List<String> lines = request.lines().takeWhile(line -> !line.isEmpty()).toList();
      String echo =
          lines.stream()
              .filter(line -> line.startsWith("X-Own"))
              .map(line -> line + "\r\n")
              .collect(Collectors.joining());
      connection
          .getOutputStream()
          .write(("HTTP/1.1 204 No Content\r\n" + echo + "\r\n").getBytes(ISO_8859_1));
      return lines;
    }
  }

  @Test
  void noHeaderIsAddedAndTheTargetIsNotNormalized() throws Exception {
    assertThat(exchange("/a//b%2f;c=%7E?d=+&&e%20").requestLines())
        .containsExactly("GET /a//b%2f;c=%7E?d=+&&e%20 HTTP/1.1");
  }

  @Test
  void theCallersUserAgentIsKept() throws Exception {
    assertThat(exchange("/", new Header("user-agent", "Justonce")).requestLines())
        .containsExactly("GET / HTTP/1.1", "user-agent: Justonce");
  }

  /** UTF-8 needs them all: the euro sign is E2 82 AC. */
  @Test
  void headerBytesAboveAsciiAreKeptInBothDirections() throws Exception {
    String bytes =
        IntStream.rangeClosed(0x80, 0xFF)
            .mapToObj(Character::toString)
            .collect(Collectors.joining());
    Header header = new Header("X-Own", bytes);

    Exchange exchange = exchange("/", header);

    assertThat(exchange.requestLines()).contains("X-Own: " + bytes);
    assertThat(exchange.response().headers()).containsExactly(header);
  }

  @Test
  void aControlCharacterCannotEndALine() throws Exception {
    assertThat(exchange("/", new Header("X-A\nX-B", "c\r\nX-D: e\0\tf")).requestLines())
        .contains("X-A?X-B: c??X-D: e?\tf");
  }

  @Test
  void theJvmsProxyIsNotUsed() throws NoResponseException {
    try (Receiver service = new Receiver();
        Receiver proxy = new Receiver()) {
      jvm.useProxy(proxy);

      send(service.url(), "/");

      assertThat(proxy.requests()).isEmpty();
      assertThat(service.requests()).hasSize(1);
    }
  }

  @Test
  void theServersTlsContextIsNotUsed(@TempDir Path folder) {
    TestCertificate certificate = TestCertificate.create("service", folder);
    jvm.trust(certificate);
    try (Receiver service = new Receiver(Optional.of(certificate.serving()))) {
      assertThatThrownBy(() -> send("https://127.0.0.1:" + service.port(), "/"))
          .hasCauseInstanceOf(SSLHandshakeException.class);
    }
  }
}
