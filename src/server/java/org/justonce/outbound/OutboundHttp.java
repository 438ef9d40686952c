package org.justonce.outbound;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ProxySelector;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.hc.client5.http.DnsResolver;
import org.apache.hc.client5.http.SystemDefaultDnsResolver;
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
 * The HTTP client for payment and identity providers. It trusts the certificates that the server
 * trusts. If the settings name no proxy, the JVM's proxy options apply.
 */
@ApplicationScoped
public class OutboundHttp implements AutoCloseable {

  /** The connect and read timeout, which is longer than any call's own timeout. */
  private static final Duration SOCKET_TIMEOUT = Duration.ofMinutes(1);

  @Resource private ManagedThreadFactory managedThreads;
  @Inject private OutboundProxy proxy;

  /** Calls run on separate threads, because a hanging DNS lookup cannot be interrupted. */
  private ExecutorService executor;

  private CloseableHttpClient http;

  /** For the container. */
  public OutboundHttp() {}

  /** Creates an open client, for use outside the container. */
  public OutboundHttp(OutboundProxy proxy, ThreadFactory threads) {
    this(proxy, threads, SystemDefaultDnsResolver.INSTANCE);
  }

  OutboundHttp(OutboundProxy proxy, ThreadFactory threads, DnsResolver resolver) {
    this.proxy = proxy;
    openOn(threads, resolver);
  }

  @PostConstruct
  void open() {
    openOn(managedThreads, SystemDefaultDnsResolver.INSTANCE);
  }

  private void openOn(ThreadFactory threads, DnsResolver resolver) {
    executor = Executors.newCachedThreadPool(threads);
    HttpClientBuilder builder =
        OutboundClients.builder(
            OutboundClients.pool(
                    SOCKET_TIMEOUT, SOCKET_TIMEOUT, DefaultClientTlsStrategy.createDefault())
                .setDnsResolver(resolver)
                .build(),
            proxy);
    if (proxy.host().isEmpty()) {
      builder.setRoutePlanner(new SystemDefaultRoutePlanner(ProxySelector.getDefault()));
    }
    http = builder.build();
  }

  /**
   * Sends the request once, and returns within the timeout. Nothing is sent after the timeout.
   *
   * @throws ContentTooLongException when the response body exceeds {@code maxBytes}
   * @throws IOException when no complete response arrives
   */
  public OutboundResponse send(OutboundRequest request, Duration timeout, int maxBytes)
      throws IOException, TimeoutException {
    HttpUriRequestBase call = new HttpUriRequestBase(request.method(), request.uri());
    request.headers().forEach(call::setHeader);
    if (!request.body().isEmpty()) {
      call.setEntity(new ByteArrayEntity(request.body().getBytes(StandardCharsets.UTF_8), null));
    }
    Future<OutboundResponse> response = executor.submit(() -> exchange(call, maxBytes));
    try {
      return response.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      call.cancel();
      throw new TimeoutException("No response within " + timeout);
    } catch (InterruptedException e) {
      call.cancel();
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("The call was interrupted.");
    } catch (ExecutionException e) {
      throw e.getCause() instanceof IOException failure ? failure : new IOException(e.getCause());
    }
  }

  private OutboundResponse exchange(HttpUriRequestBase call, int maxBytes) throws IOException {
    try (ClassicHttpResponse response =
        http.executeOpen(new HttpHost(call.getScheme(), call.getAuthority()), call, null)) {
      byte[] body =
          response.getEntity() == null
              ? new byte[0]
              : response.getEntity().getContent().readNBytes(maxBytes + 1);
      if (body.length > maxBytes) {
        // Cancel first, because closing the response would read the rest of the body.
        call.cancel();
        throw new ContentTooLongException("The body has more than " + maxBytes + " bytes.");
      }
      return new OutboundResponse(
          response.getCode(),
          Stream.of(response.getHeaders())
              .collect(
                  Collectors.groupingBy(
                      header -> header.getName().toLowerCase(Locale.ROOT),
                      Collectors.mapping(Header::getValue, Collectors.toList()))),
          body);
    }
  }

  @PreDestroy
  @Override
  public void close() {
    http.close(CloseMode.IMMEDIATE);
    executor.shutdownNow();
  }
}
