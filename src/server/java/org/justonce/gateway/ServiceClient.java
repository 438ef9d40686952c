package org.justonce.gateway;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.apache.hc.client5.http.classic.methods.HttpUriRequestBase;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClientBuilder;
import org.apache.hc.client5.http.protocol.HttpClientContext;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.HttpHeaders;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.io.entity.InputStreamEntity;
import org.apache.hc.core5.io.CloseMode;
import org.justonce.gateway.NoResponseException.Kind;
import org.justonce.outbound.OutboundClients;
import org.justonce.outbound.OutboundProxy;

/**
 * The HTTP client for the upstream service of one gateway route. It sends each request once and
 * unchanged, and does not follow redirects, keep cookies or decompress.
 */
final class ServiceClient implements AutoCloseable {

  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

  /** A stream may be idle for this much longer than the route's timeout. */
  private static final Duration EXTRA_IDLE_TIME = Duration.ofSeconds(30);

  /** Marks a request without a User-Agent, since HttpClient cannot be told not to add its own. */
  private static final String NO_USER_AGENT = "org.justonce.no-user-agent";

  private final Route route;
  private final int maxBufferedBytes;
  private final ScheduledExecutorService timeoutTimer;
  private final CloseableHttpClient http;

  ServiceClient(
      Route route,
      int maxBufferedBytes,
      ScheduledExecutorService timeoutTimer,
      OutboundProxy proxy) {
    this.route = route;
    this.maxBufferedBytes = maxBufferedBytes;
    this.timeoutTimer = timeoutTimer;
    HttpClientBuilder builder =
        OutboundClients.builder(
                OutboundClients.pool(
                        CONNECT_TIMEOUT,
                        route.timeout().plus(EXTRA_IDLE_TIME),
                        OutboundClients.javaTrustStore())
                    .build(),
                proxy)
            .setRequestExecutor(new TimedBody.Recorder())
            .addRequestInterceptorLast(
                (request, _, context) -> {
                  if (context.getAttribute(NO_USER_AGENT) != null) {
                    request.removeHeaders(HttpHeaders.USER_AGENT);
                  }
                });
    if (route.atMostOnce()) {
      // If the service closed a reused connection just as we sent, the effect would be unknown.
      builder.setConnectionReuseStrategy((request, response, context) -> false);
    }
    this.http = builder.build();
  }

  /**
   * Sends the request and waits for the response headers. The route's timeout keeps running while
   * the body is read.
   *
   * @param server provides the scheme, host and port; its path is ignored
   */
  ServiceResponse send(URI server, ServiceRequest request) throws NoResponseException {
    HttpUriRequestBase call = new HttpUriRequestBase(request.method(), server);
    call.setPath(request.target());
    request.headers().forEach(header -> call.addHeader(header.name(), header.value()));

    HttpClientContext context = HttpClientContext.create();
    if (!call.containsHeader(HttpHeaders.USER_AGENT)) {
      context.setAttribute(NO_USER_AGENT, true);
    }
    ScheduledFuture<?> deadline =
        timeoutTimer.schedule(call::cancel, route.timeout().toMillis(), TimeUnit.MILLISECONDS);
    try {
      if (request.body().length() > 0) {
        call.setEntity(new InputStreamEntity(request.body().open(), request.body().length(), null));
      }
      ClassicHttpResponse response =
          http.executeOpen(new HttpHost(call.getScheme(), call.getAuthority()), call, context);
      return new ServiceResponse(call, response, TimedBody.of(context), deadline, maxBufferedBytes);
    } catch (IOException | RuntimeException e) {
      deadline.cancel(false);
      Kind failureIfSent = call.isCancelled() ? Kind.TIMEOUT : Kind.BROKEN;
      throw new NoResponseException(
          OutboundClients.wasSent(context) ? failureIfSent : Kind.UNREACHABLE, e);
    }
  }

  @Override
  public void close() {
    http.close(CloseMode.IMMEDIATE);
  }
}
