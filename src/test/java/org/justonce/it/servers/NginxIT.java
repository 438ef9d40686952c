package org.justonce.it.servers;

import static java.net.http.HttpRequest.BodyPublishers.noBody;
import static java.net.http.HttpRequest.BodyPublishers.ofString;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.justonce.it.rig.ConsolePages.encode;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.http.HttpRequest.BodyPublisher;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.fixture.Ports;
import org.justonce.fixture.UncheckedIo;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.BackendStub;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.ConsolePages;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.TcpProxy;
import org.justonce.it.rig.TestBed;
import org.justonce.node.http.FileUpload;

/** Tests the manual's {@code nginx.conf} against each of the manual's rules for proxies. */
@OwnServers
@Tag("not-per-server")
@Tag("proof")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class NginxIT {

  private static final String CLIENT = "127.0.0.2";
  private static final String NGINX_ERROR_PAGE = "<center>nginx</center>";
  private static final String OPERATOR = "Authorization: Bearer " + Api.OPERATOR + "\n";
  private static final String CALLER =
      "Authorization: Bearer " + NodesBehindNginx.GATEWAY_KEY + "\n";

  @AutoClose private final NodesBehindNginx site;
  private final Nginx nginx;

  NginxIT(TestBed bed) throws IOException {
    site = new NodesBehindNginx(bed);
    nginx = site.nginx;
  }

  private String exchange(String request, String headers) throws IOException {
    return nginx.exchange(CLIENT, nginx.publicPort, request, headers);
  }

  private static Call toService(Nginx proxy, String method, String id, BodyPublisher body) {
    return proxy
        .call(proxy.publicPort, method, "/gateway/shop/" + id, body)
        .header("Authorization", "Bearer " + NodesBehindNginx.GATEWAY_KEY);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Accept: */*",
        "X-Forwarded-For: 203.0.113.7",
        "X-Forwarded-Proto: http",
        "X-Forwarded-Host: forged.example",
        "X-Forwarded-Port: none",
        "Forwarded: for=203.0.113.7;proto=http;host=forged.example",
        "$WSRA: 203.0.113.7"
      })
  void theNodeSeesTheTrueAddressHostAndProtocol(String header) throws IOException {
    String id = UUID.randomUUID().toString();
    assertThat(exchange("GET /gateway/shop/" + id, CALLER + header + "\n"))
        .startsWith("HTTP/1.1 201");
    BackendStub.Request forwarded = site.service.requests(id).get(0);
    assertThat(forwarded.header("X-Forwarded-For")).isEqualTo(CLIENT);
    assertThat(forwarded.header("X-Forwarded-Proto")).isEqualTo("https");
    assertThat(forwarded.header("X-Forwarded-Host")).isEqualTo("shop.example:8443");
    assertThat(nginx.exchange(CLIENT, nginx.operatorsPort, "GET /admin/index.xhtml", header + "\n"))
        .contains("Location: https://shop.example:8443/admin/login.xhtml");
  }

  @Test
  void eachClientHasItsOwnLimitOfFailedLogins() throws IOException {
    try (Nginx oneNode = new Nginx(site.nodePorts().subList(0, 1))) {
      for (int i = 0; i < NodesBehindNginx.MAX_FAILED_LOGINS; i++) {
        assertThat(guessKey(oneNode, "127.0.0.3", i)).startsWith("HTTP/1.1 401");
      }
      assertThat(guessKey(oneNode, "127.0.0.3", 98)).startsWith("HTTP/1.1 429");
      assertThat(guessKey(oneNode, "127.0.0.4", 99)).startsWith("HTTP/1.1 401");
    }
  }

  private static String guessKey(Nginx proxy, String client, int attempt) throws IOException {
    String headers = "Authorization: Bearer guess-%d\nX-Forwarded-For: 203.0.113.%<d\n";
    return proxy.exchange(
        client, proxy.publicPort, "GET " + Api.ORDERS, headers.formatted(attempt));
  }

  @Test
  void aConsoleSessionStaysOnOneNodeAndOnHttps() throws IOException {
    int port = nginx.operatorsPort;
    String page = nginx.call(port, "GET", "/admin/login.xhtml", noBody()).send().text();
    String form =
        "form_SUBMIT=1&form:login=&form:key=%s&jakarta.faces.ViewState=%s&primefaces.nonce=%s"
            .formatted(
                Api.OPERATOR, encode(ConsolePages.view(page)), encode(ConsolePages.nonce(page)));
    Answer login =
        nginx
            .call(port, "POST", "/admin/login.xhtml", ofString(form))
            .header("Content-Type", "application/x-www-form-urlencoded")
            .send()
            .assertStatus(302);
    assertThat(login.headers("Set-Cookie")).isNotEmpty().allMatch(c -> c.contains("; Secure"));
    assertThat(login.header("Strict-Transport-Security")).isPresent();
    for (int i = 0; i < 20; i++) {
      nginx.call(port, "GET", "/admin/index.xhtml?q=" + i, noBody()).send().assertStatus(200);
    }
    assertThat(nginx.logLines("/admin/index.xhtml")).isNotEmpty().noneMatch(l -> l.contains("q="));
  }

  @Test
  void publicRequestsReachAllNodesAndAvoidOneThatIsDown() throws IOException {
    List<Integer> ports = new ArrayList<>(site.nodePorts());
    ports.add(Ports.free());
    try (Nginx proxy = new Nginx(ports)) {
      for (int i = 0; i < 60; i++) {
        toService(proxy, "POST", "spread", ofString("x")).send().assertStatus(201);
      }
      for (int port : ports) {
        assertThat(proxy.logLines("127.0.0.1:" + port)).isNotEmpty();
      }
    }
  }

  @Test
  void nginxClosesAnIdleConnectionBeforeTheNodeDoes() throws Exception {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    try (ServerSocket relay = new ServerSocket(Ports.free(), 1, loopback);
        Nginx proxy = new Nginx(List.of(relay.getLocalPort()))) {
      var response = proxy.call(proxy.publicPort, "GET", "/problems/", noBody()).sendAsync();
      try (Socket fromNginx = relay.accept();
          Socket toNode = new Socket(loopback, site.nodePorts().get(0))) {
        var firstToClose =
            CompletableFuture.anyOf(
                relayUntilClosed(fromNginx, toNode).thenApply(closed -> "nginx"),
                relayUntilClosed(toNode, fromNginx).thenApply(closed -> "the node"));
        response.join().assertStatus(200);
        assertThat(firstToClose.get(3, TimeUnit.MINUTES)).isEqualTo("nginx");
      }
    }
  }

  private static CompletableFuture<Long> relayUntilClosed(Socket from, Socket to) {
    return CompletableFuture.supplyAsync(
        () -> UncheckedIo.get(() -> from.getInputStream().transferTo(to.getOutputStream())),
        work -> new Thread(work).start());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "400 | Content-Length: +1~~x",
        "400 | Content-Length: 1, 1~~x",
        "400 | Content-Length: 1~Content-Length: 2~~xx",
        "400 | Content-Length: 1~Transfer-Encoding: chunked~~0~",
        "413 | Transfer-Encoding: chunked~~100000000~x"
      })
  void aMalformedLengthDoesNotReachTheNode(int status, String lines) throws IOException {
    assertThat(exchange("GET /problems/", lines.replace('~', '\n')))
        .startsWith("HTTP/1.1 " + status)
        .contains(NGINX_ERROR_PAGE);
  }

  @ParameterizedTest
  @CsvSource({
    "200, /problems/",
    "200, /policy/idempotency",
    "200, /api/v1/products?limit=1",
    "200, /api/v1/products/espresso-beans-1kg",
    "404, /api/v1/products/tea%2F1.5%20kg...",
    "404, /api/v1/products/admin",
    "400, /api/v1/products/admin?x=/../",
    "405, /api/v1/webhooks/stripe",
    "403, /gateway/shop/.well-known/a;b"
  })
  void aPublicPathReachesTheNode(int status, String path) throws IOException {
    assertThat(exchange("GET " + path, OPERATOR))
        .startsWith("HTTP/1.1 " + status)
        .doesNotContain(NGINX_ERROR_PAGE);
  }

  @ParameterizedTest
  @CsvFileSource(resources = "/blocked-paths.txt")
  void aBlockedPathDoesNotReachTheNode(String path) throws IOException {
    assertThat(exchange("GET " + path, OPERATOR))
        .startsWith("HTTP/1.1 404")
        .contains(NGINX_ERROR_PAGE);
  }

  @ParameterizedTest
  @ValueSource(strings = {"/api/v1/admin/api-keys", "/admin/login.xhtml", "/health", "/metrics"})
  void operatorsReachWhatThePublicDoesNot(String path) throws IOException {
    assertThat(nginx.exchange(CLIENT, nginx.operatorsPort, "GET " + path, OPERATOR))
        .startsWith("HTTP/1.1 200");
  }

  @Test
  void aFileOfTheLargestSizeIsImported() {
    StringBuilder file = new StringBuilder("SKU;Name;Price;Currency;Remark\n");
    int rows = 0;
    for (; file.length() < FileUpload.MAX_BYTES - 30_000; rows++) {
      file.append("large-%d;Tea;5;EUR;%s\n".formatted(rows, "x".repeat(25_000)));
    }
    file.append("\n".repeat((int) FileUpload.MAX_BYTES - file.length()));
    String imports = "/api/v1/products/import";
    String id =
        asOperator("POST", imports + "?dryRun=true", ofString(file.toString()))
            .header("Content-Type", "text/csv")
            .waitingUpTo(Duration.ofMinutes(10))
            .send()
            .assertStatus(202)
            .json()
            .getString("id");
    Answer preview =
        await("the preview")
            .atMost(Duration.ofMinutes(10))
            .until(
                () -> asOperator("GET", imports + "/" + id, noBody()).send(),
                state -> state.json().getString("state").matches("PREVIEWED|REFUSED"));
    assertThat(preview.json().getInt("made")).as(preview.text()).isEqualTo(rows);
  }

  private Call asOperator(String method, String path, BodyPublisher body) {
    return nginx
        .call(nginx.publicPort, method, path, body)
        .header("Authorization", "Bearer " + Api.OPERATOR);
  }

  @Test
  void unfinishedUploadsDoNotReachTheNode() throws IOException {
    String head = "POST /api/v1/orders HTTP/1.1\nHost: a\nContent-Length: 2\n\n{";
    try (Socket upload = nginx.send("127.0.0.5", nginx.publicPort, head)) {
      // Without buffering, nginx would call a node during this other request.
      exchange("GET /problems/", "");
      upload.shutdownOutput();
      assertThat(await().until(() -> nginx.logLines("127.0.0.5 "), lines -> !lines.isEmpty()))
          .singleElement()
          .asString()
          .contains(" \"-\" ");
    }
  }

  @ParameterizedTest
  @CsvSource({"events, true", "sized, true", "broken-events, false"})
  void aStreamPassesAtOnceAndBreaksOffWithItsService(String kind, boolean isWhole)
      throws IOException {
    String head = "GET /gateway/shop/%s HTTP/1.1\nHost: a\nConnection: close\nX-Do: %<s %<s\n%s\n";
    try (Socket socket = nginx.send(CLIENT, nginx.publicPort, head.formatted(kind, CALLER))) {
      var response = new BufferedReader(new InputStreamReader(socket.getInputStream(), ISO_8859_1));
      assertThat(response.lines().anyMatch("data: 1"::equals)).isTrue();
      site.service.release(kind);
      List<String> rest = response.lines().toList();
      assertThat(rest.contains("data: 2") || rest.contains("0")).as("%s", rest).isEqualTo(isWhole);
    }
  }

  @ParameterizedTest
  @CsvSource({"POST, false", "PATCH, false", "GET, true"})
  void afterALostResponseNginxRepeatsOnlyAnIdempotentRequest(String method, boolean isRepeated)
      throws IOException {
    String id = "lost-" + method;
    try (TcpProxy first = TcpProxy.to(site.nodePorts().get(0));
        TcpProxy second = TcpProxy.to(site.nodePorts().get(1));
        Nginx proxy = new Nginx(List.of(first.port(), second.port()))) {
      // nginx is the most willing to try again on a connection that it has used before.
      for (int i = 0; i < 10; i++) {
        proxy.call(proxy.publicPort, "GET", "/problems/", noBody()).send();
      }
      var response =
          toService(proxy, method, id, noBody()).header("X-Do", "wait " + id).sendAsync();
      await("the service has the request").until(() -> !site.service.requests(id).isEmpty());
      first.reset();
      second.reset();
      site.service.release(id);
      response.join();
      String line = await().until(() -> proxy.logLines(id), lines -> !lines.isEmpty()).get(0);
      assertThat(line.contains(", 127.0.0.1:")).as(line).isEqualTo(isRepeated);
    }
  }
}
