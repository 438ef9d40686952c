package org.justonce.outbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.apache.hc.client5.http.SystemDefaultDnsResolver;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.justonce.it.rig.Receiver;
import org.justonce.it.rig.TestCertificate;

/** Tests the timeout, the TLS context and the proxy of calls to providers. */
class OutboundHttpTest {
  private final List<Thread> threads = new CopyOnWriteArrayList<>();

  @Test
  @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void aCallTimesOutWhileDnsHangsAndIsNotSentLater() throws Exception {
    CompletableFuture<InetAddress[]> dnsReply = new CompletableFuture<>();
    SystemDefaultDnsResolver resolver =
        new SystemDefaultDnsResolver() {
          @Override
          public InetAddress[] resolve(String host) {
            return dnsReply.join();
          }
        };
    try (Receiver provider = new Receiver();
        OutboundHttp http =
            new OutboundHttp(OutboundProxy.none(), this::newTrackedThread, resolver)) {
      assertThatThrownBy(() -> http.send(post(provider, "late"), Duration.ofMillis(500), 100))
          .isInstanceOf(TimeoutException.class);
      dnsReply.complete(new InetAddress[] {InetAddress.getLoopbackAddress()});
      http.send(post(provider, "in time"), Duration.ofSeconds(20), 100);
      await("no call is under way")
          .until(() -> threads.stream().noneMatch(OutboundHttpTest::isInACall));
      assertThat(provider.requests()).extracting(sent -> sent.body()).containsExactly("in time");
    }
  }

  @Test
  void aCertificateThatTheServerTrustsIsTrusted(@TempDir Path folder) throws Exception {
    TestCertificate certificate = TestCertificate.create("provider", folder);
    try (JvmDefaults jvm = new JvmDefaults();
        Receiver provider = new Receiver(Optional.of(certificate.serving()))) {
      jvm.trust(certificate);
      URI uri = URI.create("https://127.0.0.1:" + provider.port());
      try (OutboundHttp http = new OutboundHttp(OutboundProxy.none(), Thread::new)) {
        http.send(new OutboundRequest("GET", uri, Map.of(), ""), Duration.ofSeconds(50), 100);
      }
      assertThat(provider.requests()).hasSize(1);
    }
  }

  @Test
  void theJvmsProxyIsUsedIfTheSettingsNameNone() throws Exception {
    try (JvmDefaults jvm = new JvmDefaults();
        Receiver provider = new Receiver();
        Receiver proxy = new Receiver()) {
      jvm.useProxy(proxy);
      try (OutboundHttp http = new OutboundHttp(OutboundProxy.none(), Thread::new)) {
        http.send(post(provider, "{}"), Duration.ofSeconds(50), 100);
      }
      assertThat(proxy.requests())
          .extracting(Receiver.Request::path)
          .containsExactly(provider.url());
    }
  }

  private Thread newTrackedThread(Runnable work) {
    Thread thread = new Thread(work);
    threads.add(thread);
    return thread;
  }

  private static boolean isInACall(Thread thread) {
    return Stream.of(thread.getStackTrace())
        .anyMatch(frame -> frame.getClassName().equals(OutboundHttp.class.getName()));
  }

  private static OutboundRequest post(Receiver receiver, String body) {
    return new OutboundRequest("POST", URI.create(receiver.url()), Map.of(), body);
  }
}
