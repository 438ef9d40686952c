package org.justonce.outbound;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.IOException;
import java.net.ProxySelector;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.hc.client5.http.classic.methods.HttpUriRequestBase;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClientBuilder;
import org.apache.hc.client5.http.impl.routing.SystemDefaultRoutePlanner;
import org.apache.hc.client5.http.ssl.DefaultClientTlsStrategy;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.ContentTooLongException;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import org.apache.hc.core5.io.CloseMode;

/**
 * Calls to payment and identity providers. It trusts the certificates that the server trusts.
 * Without a proxy of the settings, that of the JVM's options counts.
 */
@ApplicationScoped
public class OutboundHttp implements AutoCloseable {

  /** Longer than any call's own timeout. */
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  @Resource private ManagedThreadFactory containersThreads;
  @Inject private OutboundProxy proxy;

  private ScheduledThreadPoolExecutor deadlines;
  private CloseableHttpClient http;

  /** For the container. */
  public OutboundHttp() {}

  /** One that is open. */
  public OutboundHttp(OutboundProxy proxy, ThreadFactory threads) {
    this.proxy = proxy;
    openOn(threads);
  }

  @PostConstruct
  void open() {
    openOn(containersThreads);
  }

  private void openOn(ThreadFactory threads) {
    deadlines = new ScheduledThreadPoolExecutor(1, threads);
    deadlines.setRemoveOnCancelPolicy(true);
    HttpClientBuilder builder =
        OutboundClients.on(
                OutboundClients.pool(PATIENCE, PATIENCE)
                    .setTlsSocketStrategy(DefaultClientTlsStrategy.createSystemDefault())
                    .build(),
                proxy)
            .setUserAgent("Justonce");
    if (proxy.host().isEmpty()) {
      builder.setRoutePlanner(new SystemDefaultRoutePlanner(ProxySelector.getDefault()));
    }
    http = builder.build();
  }

  /**
   * Sends it once, and ends within the timeout unless the name server takes longer.
   *
   * @throws ContentTooLongException when the body has more than so many bytes
   * @throws IOException when there is no whole response
   */
  public OutboundResponse send(OutboundRequest request, Duration timeout, int mostBytes)
      throws IOException, TimeoutException {
    HttpUriRequestBase call = new HttpUriRequestBase(request.method(), request.uri());
    request.headers().forEach(call::setHeader);
    if (!request.body().isEmpty()) {
      call.setEntity(new ByteArrayEntity(request.body().getBytes(StandardCharsets.UTF_8), null));
    }
    Future<?> deadline = deadlines.schedule(call::cancel, timeout.toNanos(), TimeUnit.NANOSECONDS);
    try (ClassicHttpResponse response =
        http.executeOpen(new HttpHost(call.getScheme(), call.getAuthority()), call, null)) {
      byte[] body =
          response.getEntity() == null
              ? new byte[0]
              : response.getEntity().getContent().readNBytes(mostBytes + 1);
      if (body.length > mostBytes) {
        // or closing it would read the rest
        call.cancel();
        throw new ContentTooLongException("The body has more than " + mostBytes + " bytes.");
      }
      return new OutboundResponse(
          response.getCode(),
          Stream.of(response.getHeaders())
              .collect(
                  Collectors.groupingBy(
                      header -> header.getName().toLowerCase(Locale.ROOT),
                      Collectors.mapping(Header::getValue, Collectors.toList()))),
          body);
    } catch (IOException | IllegalStateException e) {
      if (call.isCancelled() && !(e instanceof ContentTooLongException)) {
        throw new TimeoutException("No response within " + timeout);
      }
      throw e;
    } finally {
      deadline.cancel(false);
    }
  }

  @PreDestroy
  @Override
  public void close() {
    http.close(CloseMode.IMMEDIATE);
    deadlines.shutdownNow();
  }
}
