package org.justonce.outbound;

import java.io.IOException;
import java.net.ConnectException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.SSLContext;
import org.apache.hc.client5.http.classic.ExecChain;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.config.RequestConfig;
import org.apache.hc.client5.http.impl.ChainElement;
import org.apache.hc.client5.http.impl.auth.BasicScheme;
import org.apache.hc.client5.http.impl.auth.CredentialsProviderBuilder;
import org.apache.hc.client5.http.impl.classic.HttpClientBuilder;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.ManagedHttpClientConnectionFactory;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.client5.http.impl.routing.DefaultRoutePlanner;
import org.apache.hc.client5.http.io.HttpClientConnectionManager;
import org.apache.hc.client5.http.ssl.DefaultClientTlsStrategy;
import org.apache.hc.client5.http.ssl.TlsSocketStrategy;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.protocol.HttpContext;
import org.apache.hc.core5.util.TimeValue;
import org.apache.hc.core5.util.Timeout;

/**
 * Builds every HTTP client of the application. The clients do not retry, follow redirects, keep
 * cookies, decompress bodies, or use the JVM's proxy.
 */
public final class OutboundClients {

  private static final String SENT_ATTRIBUTE = "org.justonce.sent";
  private static final int PROXY_AUTH_REQUIRED = 407;
  private static final int MAX_HEADER_COUNT = 400;
  private static final int MAX_HEADER_LENGTH = 32_000;

  /** Load balancers silently drop connections that are idle for some minutes. */
  private static final TimeValue CONNECTION_TTL = TimeValue.ofSeconds(30);

  private static final TimeValue CHECK_AFTER_IDLE = TimeValue.ofMilliseconds(10);

  private OutboundClients() {}

  /**
   * Trusts only Java's trust store, and presents no certificate. HttpClient would otherwise use the
   * JVM's default context, which an application server fills with its own key and certificates.
   */
  public static TlsSocketStrategy javaTrustStore() {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, null, null);
      return new DefaultClientTlsStrategy(context);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("Java's trust store cannot be read", e);
    }
  }

  /** An unbounded connection pool, since callers limit their own concurrency. */
  public static PoolingHttpClientConnectionManagerBuilder pool(
      Duration connectTimeout, Duration socketTimeout, TlsSocketStrategy tls) {
    return PoolingHttpClientConnectionManagerBuilder.create()
        .setTlsSocketStrategy(tls)
        .setMaxConnPerRoute(Integer.MAX_VALUE)
        .setMaxConnTotal(Integer.MAX_VALUE)
        .setConnectionFactory(
            ManagedHttpClientConnectionFactory.builder()
                .requestWriterFactory(RequestHeadWriter::new)
                .http1Config(
                    Http1Config.custom()
                        .setMaxHeaderCount(MAX_HEADER_COUNT)
                        .setMaxLineLength(MAX_HEADER_LENGTH)
                        .build())
                .build())
        .setDefaultConnectionConfig(
            ConnectionConfig.custom()
                .setConnectTimeout(Timeout.of(connectTimeout))
                .setSocketTimeout(Timeout.of(socketTimeout))
                .setTimeToLive(CONNECTION_TTL)
                .setValidateAfterInactivity(CHECK_AFTER_IDLE)
                .build());
  }

  /** A client that throws {@link ConnectException} if the proxy rejects the login or tunnel. */
  public static HttpClientBuilder builder(HttpClientConnectionManager pool, OutboundProxy proxy) {
    CredentialsProviderBuilder proxyCredentials = CredentialsProviderBuilder.create();
    proxy.credentials().ifPresent(login -> proxyCredentials.add(proxy.host().orElseThrow(), login));
    return HttpClients.custom()
        .setConnectionManager(pool)
        .setUserAgent("Justonce")
        .setRoutePlanner(
            new DefaultRoutePlanner(null) {
              @Override
              protected HttpHost determineProxy(HttpHost target, HttpContext context) {
                return proxy.isUsedFor(target.getHostName()) ? proxy.host().orElseThrow() : null;
              }
            })
        .setDefaultCredentialsProvider(proxyCredentials.build())
        .setDefaultRequestConfig(
            RequestConfig.custom()
                .setProtocolUpgradeEnabled(false)
                .setAuthenticationEnabled(proxy.credentials().isPresent())
                .setTargetPreferredAuthSchemes(List.of())
                .build())
        .disableAutomaticRetries()
        .disableRedirectHandling()
        .disableCookieManagement()
        .disableContentCompression()
        .disableAuthCaching()
        .addExecInterceptorBefore(
            ChainElement.CONNECT.name(), "refusal", OutboundClients::failOnProxyRejection)
        .addExecInterceptorAfter(
            ChainElement.CONNECT.name(),
            SENT_ATTRIBUTE,
            (request, scope, chain) -> {
              scope.clientContext.setAttribute(SENT_ATTRIBUTE, true);
              if (isProxiedWithoutTunnel(scope) && proxy.credentials().isPresent()) {
                // Authenticate preemptively, because the body may be readable only once.
                BasicScheme basic = new BasicScheme();
                basic.initPreemptive(proxy.credentials().get());
                request.setHeader(
                    "Proxy-Authorization",
                    basic.generateAuthResponse(
                        scope.route.getProxyHost(), request, scope.clientContext));
              }
              return chain.proceed(request, scope);
            });
  }

  /** Whether anything of the request may have reached its target. */
  public static boolean wasSent(HttpContext context) {
    return context.getAttribute(SENT_ATTRIBUTE) != null;
  }

  private static boolean isProxiedWithoutTunnel(ExecChain.Scope scope) {
    return scope.route.getProxyHost() != null && !scope.route.isTunnelled();
  }

  /** HttpClient would otherwise return the proxy's response as if the target had sent it. */
  private static ClassicHttpResponse failOnProxyRejection(
      ClassicHttpRequest request, ExecChain.Scope scope, ExecChain chain)
      throws IOException, HttpException {
    ClassicHttpResponse response = chain.proceed(request, scope);
    if (!wasSent(scope.clientContext)
        || (isProxiedWithoutTunnel(scope) && response.getCode() == PROXY_AUTH_REQUIRED)) {
      scope.clientContext.removeAttribute(SENT_ATTRIBUTE);
      response.close();
      throw new ConnectException("The proxy responds with " + response.getCode());
    }
    return response;
  }
}
