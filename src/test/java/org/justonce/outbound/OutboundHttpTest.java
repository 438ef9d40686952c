package org.justonce.outbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.apache.hc.client5.http.SystemDefaultDnsResolver;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.justonce.it.rig.Receiver;

class OutboundHttpTest {
  @Test
  @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void aCallEndsThoughTheNameServerIsSilentAndIsNotSentLater() throws Exception {
    CompletableFuture<InetAddress[]> reply = new CompletableFuture<>();
    SystemDefaultDnsResolver names =
        new SystemDefaultDnsResolver() {
          @Override
          public InetAddress[] resolve(String host) {
            return reply.join();
          }
        };
    try (Receiver provider = new Receiver();
        OutboundHttp http = new OutboundHttp(OutboundProxy.none(), Thread::new, names)) {
      assertThatThrownBy(() -> http.send(post(provider, "late"), Duration.ofMillis(500), 100))
          .isInstanceOf(TimeoutException.class);
      reply.complete(new InetAddress[] {InetAddress.getLoopbackAddress()});
      http.send(post(provider, "in time"), Duration.ofSeconds(20), 100);
      assertThat(provider.requests()).extracting(sent -> sent.body()).containsExactly("in time");
    }
  }

  private static OutboundRequest post(Receiver to, String body) {
    return new OutboundRequest("POST", URI.create(to.url()), Map.of(), body);
  }
}
