package org.justonce.outbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.net.InetAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.apache.hc.client5.http.SystemDefaultDnsResolver;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.justonce.it.rig.Receiver;

/** Tests that the timeout of an outbound HTTP call covers the DNS lookup. */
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
