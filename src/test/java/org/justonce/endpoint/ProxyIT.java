package org.justonce.endpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeoutException;
import org.apache.hc.client5.http.ssl.DefaultClientTlsStrategy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.justonce.fixture.Ports;
import org.justonce.it.rig.ForwardProxy;
import org.justonce.it.rig.Receiver;
import org.justonce.it.rig.TestCertificate;
import org.justonce.outbound.OutboundHttp;
import org.justonce.outbound.OutboundProxy;
import org.justonce.outbound.OutboundRequest;

/** Tests webhooks and other outbound requests through an HTTP proxy. */
@Tag("proof")
@Tag("not-per-server")
class ProxyIT {

  private static final Duration LONG_TIMEOUT = Duration.ofSeconds(50);

  @TempDir private Path folder;

  private static Attempt deliver(
      String url, String allowedNetwork, OutboundProxy proxy, TestCertificate trusted) {
    ScheduledExecutorService timeoutTimer = Executors.newSingleThreadScheduledExecutor();
    try (EndpointClient client =
        new EndpointClient(
            new TargetPolicy(TargetPolicy.networks(allowedNetwork)),
            LONG_TIMEOUT,
            timeoutTimer,
            proxy,
            host -> new InetAddress[] {InetAddress.getLoopbackAddress()},
            new DefaultClientTlsStrategy(TestCertificate.trusting(trusted.keystore())))) {
      return client.send(
          new ClaimedDelivery(
              "e",
              url,
              Secrets.generate(),
              new EndpointHeaders("A:b"),
              WebhookFixture.newDelivery("event-1", "{}")));
    } finally {
      timeoutTimer.shutdownNow();
    }
  }

  @Test
  void aWebhookIsTunnelledToTheCheckedAddressAndTlsVerifiesTheHostName() throws IOException {
    TestCertificate certificate = TestCertificate.create("receiver", folder);
    try (Receiver receiver = new Receiver(Optional.of(certificate.serving()));
        ForwardProxy proxy = new ForwardProxy(folder, receiver.port())) {
      OutboundProxy outboundProxy = proxy.clientSettings("secret", "");
      String url = "https://localhost:" + receiver.port();

      assertThat(deliver(url, "127.0.0.2", outboundProxy, certificate).response())
          .contains("private address");
      assertThat(
              deliver(
                      "https://shop.test:" + receiver.port(),
                      "127.0.0.1",
                      outboundProxy,
                      certificate)
                  .response())
          .startsWith("TLS failed");
      assertThat(deliver(url, "127.0.0.1", outboundProxy, certificate).isSuccessful()).isTrue();

      assertThat(proxy.log())
          .contains("CONNECT 127.0.0.1:" + receiver.port())
          .doesNotContain("shop.test");
      assertThat(receiver.requests()).hasSize(1);
      assertThat(receiver.requests().get(0).header("Host")).startsWith("localhost");
    }
  }

  private static int post(String url, OutboundProxy proxy) throws IOException, TimeoutException {
    try (OutboundHttp http = new OutboundHttp(proxy, Thread::new)) {
      return http.send(
              new OutboundRequest("POST", URI.create(url), Map.of(), "{}"), LONG_TIMEOUT, 10_000)
          .statusCode();
    }
  }

  @Test
  void aRejectionByTheProxyThrowsInsteadOfReturningAResponse() throws Exception {
    try (Receiver target = new Receiver();
        ForwardProxy proxy = new ForwardProxy(folder, Ports.free())) {
      assertThat(
              post(
                  target.url() + "/direct",
                  proxy.clientSettings("wrong", "example.org, 127.0.0.1")))
          .isBetween(200, 204);
      assertThat(post(target.url() + "/proxied", proxy.clientSettings("secre%74", "")))
          .isBetween(200, 204);
      assertThatThrownBy(
              () -> post("https://127.0.0.1:" + target.port(), proxy.clientSettings("secret", "")))
          .isInstanceOf(ConnectException.class)
          .hasMessageContaining("403");

      assertThat(proxy.log()).contains("/proxied").doesNotContain("/direct");
      assertThat(target.requests()).hasSize(2);
    }
  }
}
