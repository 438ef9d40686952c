package org.justonce.gateway;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.hc.client5.http.classic.methods.HttpUriRequestBase;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.config.RequestConfig;
import org.apache.hc.client5.http.impl.ChainElement;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClientBuilder;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.ManagedHttpClientConnectionFactory;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.client5.http.protocol.HttpClientContext;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.config.CharCodingConfig;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.io.entity.InputStreamEntity;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.util.TimeValue;
import org.apache.hc.core5.util.Timeout;
import org.justonce.gateway.NoAnswerException.Kind;

/**
 * The connections of one route. Sends each request once and as it is: no redirect is followed, no
 * cookie kept, nothing decoded.
 */
final class ServiceClient implements AutoCloseable {

  private static final String CONNECTED = "org.justonce.connected";
  private static final Timeout CONNECT_TIMEOUT = Timeout.ofSeconds(5);

  /** A stream may be silent for this much longer than the route's timeout. */
  private static final Duration MORE_SILENCE = Duration.ofSeconds(30);

  private static final int MOST_HEADERS = 400;
  private static final int LONGEST_HEADER = 32_000;

  /** Load balancers drop connections without a word when they are idle for some minutes. */
  private static final TimeValue CONNECTION_LIFE = TimeValue.ofSeconds(30);

  private static final TimeValue CHECK_AFTER_IDLE = TimeValue.ofMilliseconds(10);

  private final Route route;
  private final int maxBytes;
  private final ScheduledExecutorService deadlines;
  private final CloseableHttpClient http;

  /** Keeps bodies of up to so many bytes. */
  ServiceClient(Route route, int maxBytes, ScheduledExecutorService deadlines) {
    this.route = route;
    this.maxBytes = maxBytes;
    this.deadlines = deadlines;
    HttpClientBuilder builder =
        HttpClients.custom()
            .setConnectionManager(connections().build())
            .setDefaultRequestConfig(
                RequestConfig.custom()
                    .setProtocolUpgradeEnabled(false)
                    .setAuthenticationEnabled(false)
                    .setResponseTimeout(Timeout.of(route.timeout().plus(MORE_SILENCE)))
                    .build())
            .disableAutomaticRetries()
            .disableRedirectHandling()
            .disableCookieManagement()
            .disableContentCompression()
            .disableAuthCaching()
            .disableDefaultUserAgent()
            .addExecInterceptorAfter(
                ChainElement.CONNECT.name(),
                CONNECTED,
                (request, scope, chain) -> {
                  scope.clientContext.setAttribute(CONNECTED, true);
                  return chain.proceed(request, scope);
                });
    if (route.atMostOnce()) {
      // a request on a connection that the service closes in that instant would stay unknown
      builder.setConnectionReuseStrategy((request, response, context) -> false);
    }
    this.http = builder.build();
  }

  private static PoolingHttpClientConnectionManagerBuilder connections() {
    return PoolingHttpClientConnectionManagerBuilder.create()
        .setMaxConnPerRoute(Integer.MAX_VALUE)
        .setMaxConnTotal(Integer.MAX_VALUE)
        .setConnectionFactory(
            ManagedHttpClientConnectionFactory.builder()
                // a char for each byte of a header; without it some bytes become question marks
                .charCodingConfig(
                    CharCodingConfig.custom()
                        .setCharset(StandardCharsets.ISO_8859_1)
                        .setUnmappableInputAction(CodingErrorAction.REPLACE)
                        .build())
                .http1Config(
                    Http1Config.custom()
                        .setMaxHeaderCount(MOST_HEADERS)
                        .setMaxLineLength(LONGEST_HEADER)
                        .build())
                .build())
        .setDefaultConnectionConfig(
            ConnectionConfig.custom()
                .setConnectTimeout(CONNECT_TIMEOUT)
                .setTimeToLive(CONNECTION_LIFE)
                .setValidateAfterInactivity(CHECK_AFTER_IDLE)
                .build());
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
    Future<?> deadline =
        deadlines.schedule(call::cancel, route.timeout().toMillis(), TimeUnit.MILLISECONDS);
    try {
      if (request.body().length() > 0) {
        call.setEntity(new InputStreamEntity(request.body().open(), request.body().length(), null));
      }
      return new ServiceResponse(
          call,
          http.executeOpen(new HttpHost(call.getScheme(), call.getAuthority()), call, context),
          deadline,
          maxBytes);
    } catch (IOException | RuntimeException e) {
      deadline.cancel(false);
      Kind sent = call.isCancelled() ? Kind.TIMEOUT : Kind.BROKEN;
      throw new NoAnswerException(
          context.getAttribute(CONNECTED) == null ? Kind.UNREACHABLE : sent, e);
    }
  }

  @Override
  public void close() {
    http.close(CloseMode.IMMEDIATE);
  }
}
