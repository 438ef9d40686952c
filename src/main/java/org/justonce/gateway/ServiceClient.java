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
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.io.entity.InputStreamEntity;
import org.apache.hc.core5.io.CloseMode;
import org.justonce.gateway.NoAnswerException.Kind;
import org.justonce.outbound.OutboundClients;
import org.justonce.outbound.OutboundProxy;

/**
 * The connections of one route. Sends each request once and as it is: no redirect is followed, no
 * cookie kept, nothing decoded.
 */
final class ServiceClient implements AutoCloseable {

  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

  /** A stream may be silent for this much longer than the route's timeout. */
  private static final Duration MORE_SILENCE = Duration.ofSeconds(30);

  private final Route route;
  private final int maxBytes;
  private final ScheduledExecutorService deadlines;
  private final CloseableHttpClient http;

  /** Keeps bodies of up to so many bytes. */
  ServiceClient(
      Route route, int maxBytes, ScheduledExecutorService deadlines, OutboundProxy proxy) {
    this.route = route;
    this.maxBytes = maxBytes;
    this.deadlines = deadlines;
    HttpClientBuilder builder =
        OutboundClients.on(
                OutboundClients.pool(CONNECT_TIMEOUT, route.timeout().plus(MORE_SILENCE)).build(),
                proxy)
            .setRequestExecutor(new TimedBody.Recorder())
            .disableDefaultUserAgent();
    if (route.atMostOnce()) {
      // a request on a connection that the service closes in that instant would stay unknown
      builder.setConnectionReuseStrategy((request, response, context) -> false);
    }
    this.http = builder.build();
  }

  /**
   * Sends the request, and waits for the head of the response. The route's timeout runs on for its
   * body.
   *
   * @param server of which scheme, host and port count
   */
  ServiceResponse send(URI server, ServiceRequest request) throws NoAnswerException {
    HttpUriRequestBase call = new HttpUriRequestBase(request.method(), server);
    call.setPath(request.target());
    request.headers().forEach(header -> call.addHeader(header.name(), header.value()));

    HttpClientContext context = HttpClientContext.create();
    ScheduledFuture<?> deadline =
        deadlines.schedule(call::cancel, route.timeout().toMillis(), TimeUnit.MILLISECONDS);
    try {
      if (request.body().length() > 0) {
        call.setEntity(new InputStreamEntity(request.body().open(), request.body().length(), null));
      }
      ClassicHttpResponse response =
          http.executeOpen(new HttpHost(call.getScheme(), call.getAuthority()), call, context);
      return new ServiceResponse(call, response, TimedBody.of(context), deadline, maxBytes);
    } catch (IOException | RuntimeException e) {
      deadline.cancel(false);
      Kind sent = call.isCancelled() ? Kind.TIMEOUT : Kind.BROKEN;
      throw new NoAnswerException(OutboundClients.wasSent(context) ? sent : Kind.UNREACHABLE, e);
    }
  }

  @Override
  public void close() {
    http.close(CloseMode.IMMEDIATE);
  }
}
