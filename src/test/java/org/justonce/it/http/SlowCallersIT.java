package org.justonce.it.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.fixture.Ports;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.ApiKeys;
import org.justonce.it.rig.BackendStub;
import org.justonce.it.rig.ConsolePages;
import org.justonce.it.rig.Metrics;
import org.justonce.it.rig.OnLibertyOnly;
import org.justonce.it.rig.PostgresDatabase;
import org.justonce.it.rig.ServerKind;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.WebhookSender;
import org.justonce.it.rig.Wire;

/**
 * Tests that a node with the default limits serves others beside 1,000 callers who send, wait or
 * read slowly. All timeouts are longer than a test, so only those limits can free a thread.
 */
@Isolated
@Tag("proof")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SlowCallersIT {

  private static final int CROWD = 1000;
  private static final int MAX_SLOW_CALLERS = 128;
  private static final int MAX_STREAMS = 64;
  private static final int LARGE_BYTES = 8 << 20;
  private static final String DROPPED = "justonce_slow_callers_dropped_total";
  private static final String JSON = "application/json";
  private static final String FORM = "application/x-www-form-urlencoded";
  private static final String MULTIPART = "multipart/form-data; boundary=x";
  private static final String ACME = "Authorization: Bearer slow-acme\n";
  private static final String GLOBEX_KEY = "slow-globex";

  private final List<Wire> crowd = new ArrayList<>();
  private BackendStub service;
  private PostgresDatabase database;
  private Site site;

  @BeforeAll
  void start(TestBed bed) throws IOException {
    ServerSocket silentIssuer =
        bed.keep(new ServerSocket(Ports.free(), 50, InetAddress.getLoopbackAddress()));
    service = bed.keep(new BackendStub());
    database = bed.postgres().create("slow_callers");
    ServerSetup setup =
        ServerSetup.postgres("slow-callers", TestArchive.product(), database)
            .withProviders(bed.providerUrl())
            .with("justonce.oidc.issuer", "http://127.0.0.1:" + silentIssuer.getLocalPort())
            .with("justonce.oidc.client-id", "console")
            .with("justonce.oidc.client-secret", "secret-of-the-test")
            .with("justonce.oidc.groups", "staff=ops")
            .with("justonce.http.version", "http/1.1")
            .with("justonce.http.transfer-timeout", "PT1H")
            .waitingForLocks(Duration.ofSeconds(20))
            .with("justonce.idempotency.admission-wait", "PT1M")
            .with("justonce.gateway.routes.shop.url", service.url("/api/"))
            .with("justonce.gateway.routes.shop.delivery", "at-least-once")
            .with("justonce.gateway.routes.shop.timeout", "PT10M");
    site = new Site(bed.start(setup), database.rows());
    if (ServerKind.ofThisRun() == ServerKind.LIBERTY) {
      site.server()
          .configure("<httpOptions id='defaultHttpOptions' readTimeout='1h' writeTimeout='1h'/>");
      // The change would close and reopen the port at some later moment.
      site.server().stop();
      site.server().restart();
    }
    site.rows().run(TestArchive.products());
    ApiKeys.add(site.rows(), "slow-acme", "acme", "orders,gateway");
    ApiKeys.add(site.rows(), GLOBEX_KEY, "globex", "gateway");
    assertOthersAreServed();
  }

  @AfterEach
  void leave() {
    crowd.forEach(Wire::close);
    crowd.clear();
    await("all threads are free")
        .atMost(Duration.ofMinutes(3))
        .until(() -> metric("justonce_http_threads_busy") <= 1);
  }

  @AfterAll
  void stop() {
    site.server().close();
  }

  private double metric(String name) {
    return Metrics.of(site).value(name);
  }

  private static String unfinishedPost(String path, String type, String headers) {
    return "POST %s HTTP/1.1\nHost: shop\nContent-Type: %s\n%sContent-Length: 60000\n\n-"
        .formatted(path, type, headers);
  }

  private static String get(String path, String headers) {
    return "GET %s HTTP/1.1\nHost: shop\n%s\n".formatted(path, headers);
  }

  private void gather(IntFunction<String> request) {
    for (int i = 0; i < CROWD; i++) {
      crowd.add(Wire.withSmallWindowTo(site.server()).send(request.apply(i)));
    }
  }

  private void gatherUntilTheExcessIsDropped(String request) {
    double droppedBefore = metric(DROPPED);
    gather(any -> request);
    // Payara sometimes ends a connection itself, which the application does not count.
    int endedByServer = ServerKind.ofThisRun() == ServerKind.PAYARA ? 10 : 0;
    await("all but the allowed callers are dropped")
        .atMost(Duration.ofMinutes(3))
        .until(() -> metric(DROPPED) - droppedBefore >= CROWD - MAX_SLOW_CALLERS - endedByServer);
  }

  private void assertOthersAreServed() {
    assertThat(site.server().status("/health/live")).isEqualTo(200);
    assertThat(site.server().status("/health/ready")).isEqualTo(200);
    String order = site.globex().newOrder();
    Answer webhook =
        site.webhooks()
            .deliver(UUID.randomUUID().toString(), Settlement.of(order).asCallback())
            .send();
    assertThat(webhook.text()).contains("APPLIED");
    assertThat(ConsolePages.login(site, Api.OPERATOR).status()).isEqualTo(302);
    Answer download =
        site.as(GLOBEX_KEY)
            .get("/gateway/shop/file")
            .header("X-Do", "stream " + LARGE_BYTES)
            .send();
    assertThat(download.status()).isEqualTo(201);
    assertThat(download.text()).hasSize(LARGE_BYTES);
  }

  Stream<Named<String>> unfinishedRequests() {
    String session =
        ConsolePages.login(site, Api.OPERATOR).headers("Set-Cookie").stream()
            .map(cookie -> "Cookie: " + cookie.split(";", 2)[0] + "\n")
            .collect(Collectors.joining());
    String webhooks = WebhookSender.path(Settlement.PROVIDER);
    return Stream.of(
        Named.of("webhook", unfinishedPost(webhooks, JSON, "")),
        Named.of("form as webhook", unfinishedPost(webhooks, FORM, "")),
        Named.of("order", unfinishedPost(Api.ORDERS, JSON, ACME)),
        Named.of("gateway", unfinishedPost("/gateway/shop/bookings", JSON, ACME)),
        Named.of("login", unfinishedPost("/admin/login.xhtml", FORM, "")),
        Named.of(
            "console upload", unfinishedPost("/admin/product-import.xhtml", MULTIPART, session)));
  }

  @ParameterizedTest
  @MethodSource("unfinishedRequests")
  void othersAreServedBesideCallersWhoSendSlowly(String request) {
    int complaintsBefore = site.server().complaints().size();
    gatherUntilTheExcessIsDropped(request);
    assertOthersAreServed();
    assertThat(metric("justonce_slow_callers")).isBetween(1.0, (double) MAX_SLOW_CALLERS);
    // Open Liberty writes up to ten files for each kind of failure, but nothing for each caller.
    assertThat(site.server().complaints()).hasSizeLessThan(complaintsBefore + 50);
    assertThat(site.server().log()).contains("callers send or read slowly");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"/admin/login.xhtml", "/other.xhtml", "/jakarta.faces.resource/a.js.xhtml"})
  void anonymousCallersCannotUploadFiles(String path) {
    gather(any -> unfinishedPost(path, MULTIPART, ""));
    assertOthersAreServed();
    assertThat(crowd.get(0).finish().answer()).containsPattern("^HTTP/1.1 40[04]");
  }

  @Test
  void othersAreServedBesideCallersWhoDoNotReadScripts() {
    List<String> complaintsBefore = site.server().complaints();
    gatherUntilTheExcessIsDropped(
        get("/jakarta.faces.resource/components.js.xhtml?ln=primefaces", "").repeat(20));
    assertOthersAreServed();
    assertThat(site.server().complaints()).hasSizeLessThan(complaintsBefore.size() + 10);
  }

  @Test
  void othersAreServedBesideATenantWhoDoesNotReadItsDownloads() {
    gather(any -> get("/gateway/shop/file", ACME + "X-Do: stream " + LARGE_BYTES + "\n"));
    await().until(() -> metric("justonce_slow_callers") >= MAX_STREAMS);
    assertOthersAreServed();
  }

  /**
   * A page has over 6 MB. The heap holds neither a copy of its metadata for each line, nor 128
   * pages.
   */
  @Test
  void othersAreServedBesideATenantWhoReadsTheLargestPages() {
    ApiKeys.add(site.rows(), "slow-initech", "initech", "orders");
    Api initech = site.as("slow-initech");
    String order =
        "{\"currency\":\"EUR\",\"lines\":[%s],\"metadata\":{%s}}"
            .formatted(
                joined(
                    50, i -> "{\"name\":\"n%d\",\"quantity\":1,\"unitPriceMinor\":1}".formatted(i)),
                joined(20, i -> "\"k%d\":\"%s\"".formatted(i, "\u6f22".repeat(500))));
    for (int i = 0; i < 200; i++) {
      initech.post(Api.ORDERS, order).key("large-" + i).send().assertStatus(201);
    }
    String page = Api.ORDERS + "?limit=200";

    assertThat(Stream.generate(() -> initech.get(page).sendAsync()).limit(11).toList())
        .allSatisfy(response -> assertThat(response.join().items()).hasSize(200));
    double droppedBefore = metric(DROPPED);
    for (int i = 0; i < 30; i++) {
      crowd.add(
          Wire.withSmallWindowTo(site.server())
              .send(get(page, "Authorization: Bearer slow-initech\n")));
    }
    await().atMost(Duration.ofMinutes(3)).until(() -> metric(DROPPED) > droppedBefore);
    assertOthersAreServed();
  }

  private static String joined(int count, IntFunction<String> item) {
    return IntStream.range(0, count).mapToObj(item).collect(Collectors.joining(","));
  }

  @Test
  void othersAreServedBesideATenantWhoHoldsAllEventStreams() {
    gather(any -> get("/gateway/shop/events", ACME + "X-Do: events crowd\n"));
    try {
      await().until(() -> metric("justonce_gateway_streams") == MAX_STREAMS);
      assertOthersAreServed();
    } finally {
      service.release("crowd");
    }
  }

  @Test
  void othersAreServedBesideAProviderWhoseWebhooksWaitForALock() throws SQLException {
    String order = site.acme().newOrder();
    String body = Settlement.of(order).withProvider("test-pay").asCallback();
    String now = String.valueOf(Instant.now().getEpochSecond());
    try (Connection lockHolder = database.dataSource().getConnection();
        Statement statement = lockHolder.createStatement()) {
      lockHolder.setAutoCommit(false);
      statement.execute("SELECT 1 FROM customer_order WHERE id = '%s' FOR UPDATE".formatted(order));
      gather(
          id ->
              """
              POST %s HTTP/1.1
              Host: shop
              webhook-id: %d
              webhook-timestamp: %s
              webhook-signature: %s
              Content-Length: %d

              """
                      .formatted(
                          WebhookSender.path("test-pay"),
                          id,
                          now,
                          WebhookSender.sign(
                              ServerSetup.WEBHOOK_SECRET,
                              String.valueOf(id),
                              now,
                              body.getBytes(UTF_8)),
                          body.length())
                  + body.replace('\n', ' '));
      await().until(() -> site.waitingForLocks() >= 6);
      assertOthersAreServed();
    }
  }

  @Test
  void requestsThatWaitForASilentIdentityProviderAreBounded() {
    String token = "Authorization: Bearer eyJ%s.a.b\n".formatted("a".repeat(300));
    gather(i -> i % 4 == 0 ? get("/sso/login", "Connection: close\n") : get(Api.ORDERS, token));
    assertOthersAreServed();
    assertThat(crowd.stream().map(Wire::answer))
        .allMatch(response -> response.startsWith("HTTP/1.1 503"))
        .anyMatch(response -> response.contains("Too many logins"))
        .anyMatch(response -> response.contains("Too many access tokens"));
  }

  @Test
  @OnLibertyOnly("only Open Liberty has the setting")
  void http2CanBeSwitchedOff() {
    String upgrade =
        "Connection: Upgrade, HTTP2-Settings\nUpgrade: h2c\nHTTP2-Settings: AAMAAABk\n";
    try (Wire wire = Wire.to(site.server())) {
      assertThat(wire.send(get("/problems/busy", upgrade)).finish().answer())
          .startsWith("HTTP/1.1 200");
    }
  }

  @Test
  void aSlowImportArrivesBesideAnonymousCallers() {
    String file = "sku,name,currency,price\nslow-import,Slow,EUR,1.00\n";
    try (Wire upload = Wire.to(site.server())) {
      upload.send(
          """
          POST /api/v1/products/import HTTP/1.1
          Host: shop
          Authorization: Bearer %s
          Idempotency-Key: slow-import
          Content-Type: text/csv
          Connection: close
          Content-Length: %d

          """
              .formatted(Api.OPERATOR, file.length()));
      await().until(() -> metric("justonce_slow_callers") == 1);
      gatherUntilTheExcessIsDropped(
          unfinishedPost(WebhookSender.path(Settlement.PROVIDER), JSON, ""));
      assertThat(upload.send(file.getBytes(UTF_8)).answer()).startsWith("HTTP/1.1 20");
    }
  }
}
