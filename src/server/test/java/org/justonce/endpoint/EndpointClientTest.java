package org.justonce.endpoint;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.apache.hc.client5.http.ssl.DefaultClientTlsStrategy;
import org.apache.hc.client5.http.ssl.TlsSocketStrategy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.it.rig.Receiver;
import org.justonce.it.rig.TestCertificate;
import org.justonce.outbound.JvmDefaults;
import org.justonce.outbound.OutboundProxy;

/** Tests the webhook HTTP client with a stub resolver and servers on loopback. */
class EndpointClientTest {

  private static final TargetPolicy LOOPBACK_ONLY =
      new TargetPolicy(TargetPolicy.networks("127.0.0.1"));
  private static final Duration LONG_TIMEOUT = Duration.ofSeconds(50);
  private static final String BODY = "{\"reference\":\"Bär 李\"}";

  private final ScheduledExecutorService timeoutTimer =
      Executors.newSingleThreadScheduledExecutor();
  private final Receiver receiver = new Receiver();
  private final Secrets secrets = Secrets.generate();
  private final Queue<String> dnsResults = new ConcurrentLinkedQueue<>();

  @AfterEach
  void tearDown() {
    receiver.close();
    timeoutTimer.shutdownNow();
  }

  private InetAddress[] resolve(String host) throws UnknownHostException {
    String addresses = host.equals("shop.test") ? dnsResults.poll() : "127.0.0.1";
    if (addresses == null) {
      throw new UnknownHostException(host);
    }
    return Stream.of(addresses.split(" "))
        .map(text -> Network.parseLiteral(text).orElseThrow())
        .toArray(InetAddress[]::new);
  }

  private EndpointClient client(TargetPolicy policy, Duration timeout) {
    return new EndpointClient(
        policy,
        timeout,
        timeoutTimer,
        OutboundProxy.none(),
        this::resolve,
        DefaultClientTlsStrategy.createDefault());
  }

  private ClaimedDelivery deliveryTo(String url) {
    return new ClaimedDelivery(
        "e",
        url,
        secrets,
        new EndpointHeaders("Authorization:Basic a:b"),
        WebhookFixture.newDelivery("event-1", BODY));
  }

  private Attempt send(Duration timeout) {
    try (EndpointClient client = client(LOOPBACK_ONLY, timeout)) {
      return client.send(deliveryTo(receiver.url() + "?a=b%2Fc"));
    }
  }

  @Test
  void anErrorIsAFailedAttemptSoThatTheDeliveryIsRetried() {
    try (EndpointClient client =
        new EndpointClient(
            LOOPBACK_ONLY,
            LONG_TIMEOUT,
            timeoutTimer,
            OutboundProxy.none(),
            host -> {
              throw new NoClassDefFoundError();
            },
            DefaultClientTlsStrategy.createDefault())) {
      assertThat(client.send(deliveryTo(receiver.url())).isSuccessful()).isFalse();
    }
  }

  @Test
  void theEventArrivesUnchangedWithItsIdAndSignature() {
    assertThat(send(LONG_TIMEOUT).isSuccessful()).isTrue();
    Receiver.Request request = receiver.requests().get(0);
    assertThat(request.path()).isEqualTo("/events?a=b%2Fc");
    assertThat(request.body()).isEqualTo(BODY);
    assertThat(request.header("Content-Type")).isEqualTo("application/json");
    assertThat(request.header("Authorization")).isEqualTo("Basic a:b");
    assertThat(request.id()).isEqualTo("event-1");
    Instant sentAt = Instant.ofEpochSecond(Long.parseLong(request.header("webhook-timestamp")));
    assertThat(request.header("webhook-signature"))
        .isEqualTo(secrets.sign("event-1", sentAt, BODY.getBytes(UTF_8)));
  }

  @ParameterizedTest
  @ValueSource(ints = {301, 302, 307, 308, 401, 429, 503})
  void theClientNeitherFollowsRedirectsNorRetries(int status) {
    receiver.setResponder(
        (request, exchange) -> {
          exchange.getResponseHeaders().add("Location", receiver.url() + "/elsewhere");
          exchange.getResponseHeaders().add("Retry-After", "1");
          Receiver.responding(status, "no\0t").respond(request, exchange);
        });
    Attempt attempt = send(LONG_TIMEOUT);
    assertThat(attempt.status()).isEqualTo(status);
    assertThat(attempt.isSuccessful()).isFalse();
    assertThat(attempt.response()).isEqualTo("no t");
    assertThat(attempt.retryAfter()).hasSeconds(1);
    assertThat(receiver.requests()).hasSize(1);
  }

  @Test
  void onlyTheFirstKilobyteOfAnEndlessResponseIsRead() {
    CountDownLatch disconnected = new CountDownLatch(1);
    receiver.setResponder(
        (request, exchange) -> {
          exchange.sendResponseHeaders(200, 0);
          try {
            while (!Thread.currentThread().isInterrupted()) {
              exchange.getResponseBody().write("x".repeat(5000).getBytes(UTF_8));
            }
          } finally {
            disconnected.countDown();
          }
        });
    Attempt attempt = send(Duration.ofDays(1));
    assertThat(attempt.isSuccessful()).isTrue();
    assertThat(attempt.response()).isEqualTo("x".repeat(1024));
    await().until(() -> disconnected.getCount() == 0);
  }

  @Test
  void aTimeoutAndARefusedConnectionAreDescribed() {
    receiver.setResponder(Receiver.neverResponding());
    Attempt timedOutAttempt = send(Duration.ofMillis(300));
    assertThat(timedOutAttempt.status()).isNull();
    assertThat(timedOutAttempt.response()).isEqualTo("No answer within 300 ms.");
    receiver.stop();
    assertThat(send(LONG_TIMEOUT).response()).contains("refused").doesNotContain("127.0.0.1");
  }

  @Test
  void aTimeoutHasTheSameMessageWhenTheDeadlineThreadIsLate() {
    timeoutTimer.execute(
        () -> {
          while (!timeoutTimer.isShutdown()) {
            LockSupport.park();
          }
        });
    receiver.setResponder(Receiver.neverResponding());
    assertThat(send(Duration.ofMillis(300)).response()).isEqualTo("No answer within 300 ms.");
  }

  /** The receiver is at 127.0.0.1, which is forbidden here; nobody listens at 127.0.0.2. */
  @ParameterizedTest
  @ValueSource(strings = {"http", "https"})
  void dnsRebindingNeverReachesAForbiddenAddress(String scheme) {
    dnsResults.addAll(List.of("127.0.0.2", "127.0.0.1", "127.0.0.2 127.0.0.1", "::ffff:127.0.0.1"));
    ClaimedDelivery delivery = deliveryTo(scheme + "://shop.test:" + receiver.port());
    try (EndpointClient client =
        client(new TargetPolicy(TargetPolicy.networks("127.0.0.2")), Duration.ofSeconds(10))) {
      assertThat(Stream.generate(() -> client.send(delivery).response()).limit(5))
          .satisfiesExactly(
              allowed -> assertThat(allowed).containsAnyOf("refused", "No connection"),
              changed -> assertThat(changed).contains("private address"),
              mixed -> assertThat(mixed).containsAnyOf("refused", "No connection"),
              mapped -> assertThat(mapped).contains("private address"),
              unresolvable -> assertThat(unresolvable).contains("unknown"));
    }
    assertThat(receiver.requests()).isEmpty();
  }

  @Test
  void anIpAddressInTheUrlIsAlsoCheckedWhenConnecting() {
    try (EndpointClient client =
        new EndpointClient(
            new TargetPolicy(List.of()), LONG_TIMEOUT, timeoutTimer, OutboundProxy.none())) {
      assertThat(client.send(deliveryTo(receiver.url())).response()).contains("private address");
    }
    assertThat(receiver.requests()).isEmpty();
  }

  @Test
  void tlsNeedsATrustedCertificateForTheNameInTheUrl(@TempDir Path folder) {
    TestCertificate certificate = TestCertificate.create("receiver", folder);
    TlsSocketStrategy trustingTls =
        new DefaultClientTlsStrategy(TestCertificate.trusting(certificate.keystore()));
    dnsResults.add("127.0.0.1");
    try (Receiver secure = new Receiver(Optional.of(certificate.serving()));
        EndpointClient client =
            new EndpointClient(
                LOOPBACK_ONLY,
                LONG_TIMEOUT,
                timeoutTimer,
                OutboundProxy.none(),
                this::resolve,
                trustingTls);
        EndpointClient untrusting = client(LOOPBACK_ONLY, LONG_TIMEOUT)) {
      assertThat(untrusting.send(deliveryTo("https://localhost:" + secure.port())).response())
          .startsWith("TLS failed");
      assertThat(client.send(deliveryTo("https://shop.test:" + secure.port())).response())
          .startsWith("TLS failed");
      assertThat(client.send(deliveryTo("https://localhost:" + secure.port())).isSuccessful())
          .isTrue();
      assertThat(secure.requests()).hasSize(1);
    }
  }

  @Test
  void theServersTlsContextAndTheJvmsProxyAreNotUsed(@TempDir Path folder) {
    TestCertificate certificate = TestCertificate.create("receiver", folder);
    try (JvmDefaults jvm = new JvmDefaults();
        Receiver proxy = new Receiver();
        Receiver secure = new Receiver(Optional.of(certificate.serving()))) {
      jvm.trust(certificate);
      jvm.useProxy(proxy);
      try (EndpointClient client =
          new EndpointClient(LOOPBACK_ONLY, LONG_TIMEOUT, timeoutTimer, OutboundProxy.none())) {
        client.send(deliveryTo(receiver.url()));
        assertThat(proxy.requests()).isEmpty();
        assertThat(receiver.requests()).hasSize(1);
        assertThat(client.send(deliveryTo("https://127.0.0.1:" + secure.port())).response())
            .startsWith("TLS failed");
      }
    }
  }
}
