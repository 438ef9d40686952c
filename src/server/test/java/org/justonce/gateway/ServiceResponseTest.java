package org.justonce.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.outbound.OutboundProxy;

/** Tests how the gateway reads upstream responses from a socket. A {@code ~} stands for CRLF. */
@Timeout(value = 90, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ServiceResponseTest {

  private static final int MAX_BYTES = 4;

  private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(2);
  private final ServerSocket service = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
  private final Route route;
  private final ServiceClient client;
  private Socket connection;

  ServiceResponseTest() throws IOException {
    // Only an at-least-once route reuses its connections.
    Map<String, String> settings =
        Map.of(
            "justonce.gateway.routes.shop.url",
            "http://127.0.0.1:" + service.getLocalPort(),
            "justonce.gateway.routes.shop.delivery",
            "at-least-once");
    route =
        GatewaySettings.read(settings.keySet(), name -> Optional.ofNullable(settings.get(name)))
            .routes()
            .get(0);
    client = new ServiceClient(route, MAX_BYTES, threads, OutboundProxy.none());
  }

  @AfterEach
  void tearDown() throws IOException {
    client.close();
    connection.close();
    service.close();
    threads.shutdownNow();
  }

  /** Sends a request, and writes the first part of its response. All calls share a connection. */
  private ServiceResponse respond(String firstPart) throws Exception {
    Future<ServiceResponse> response =
        threads.submit(
            () ->
                client.send(route.url(), new ServiceRequest("POST", "/", List.of(), Upload.EMPTY)));
    if (connection == null) {
      connection = service.accept();
    }
    BufferedReader request =
        new BufferedReader(new InputStreamReader(connection.getInputStream(), UTF_8));
    assertThat(request.lines().takeWhile(line -> !line.isEmpty())).contains("POST / HTTP/1.1");
    send("HTTP/1.1 200 OK~" + firstPart);
    return response.get();
  }

  private void send(String text) throws IOException {
    connection.getOutputStream().write(text.replace("~", "\r\n").getBytes(UTF_8));
  }

  @ParameterizedTest
  @CsvSource({
    "Transfer-Encoding: chunked~~,        4~abcd~0~~,  abcd,  abcd",
    "Transfer-Encoding: chunked~~4~ab,    cd~0~~,      abcd,  abcd",
    "Transfer-Encoding: chunked~~2~ab~2,  ~cd~0~~,     abcd,  abcd",
    "Transfer-Encoding: chunked~~2~ab~0~, ~,           ab,    ab",
    "Transfer-Encoding: chunked~~2~ab~,   3~cde~0~~,   abcde, too large",
    "Content-Length: 4~~ab,               cd,          abcd,  abcd",
    "Content-Length: 5~~ab,               cde,         abcde, too large",
    "Connection: close~~ab,               cd,          abcd,  abcd"
  })
  void aBodyThatPausesAnywhereIsRelayedAndBuffered(
      String firstPart, String rest, String expectedRelayed, String expectedStored)
      throws Exception {
    ByteArrayOutputStream relayedBody = new ByteArrayOutputStream();
    List<String> stored = new ArrayList<>();
    try (ServiceResponse response = respond(firstPart)) {
      assertThat(response.arrivesWithin(Duration.ofMillis(50))).isFalse();
      send(rest);
      connection.shutdownOutput();

      response.copyTo(
          relayedBody,
          buffered ->
              stored.add(
                  buffered
                      .map(complete -> new String(complete.body(), UTF_8))
                      .orElse("too large")));
    }
    assertThat(relayedBody.toString(UTF_8)).isEqualTo(expectedRelayed);
    assertThat(stored).containsExactly(expectedStored);
  }

  @Test
  void quickResponsesArriveWholeOverOneConnection() throws Exception {
    for (String rawResponse :
        List.of(
            "Transfer-Encoding: chunked~~1~a~1~b~0~~",
            "Content-Length: 2~~ab",
            "Content-Length: 2~~ab")) {
      try (ServiceResponse response = respond(rawResponse)) {
        assertThat(response.arrivesWithin(Duration.ofMinutes(1))).isTrue();
        assertThat(response.readFully().orElseThrow().body()).asString(UTF_8).isEqualTo("ab");
      }
    }
  }
}
