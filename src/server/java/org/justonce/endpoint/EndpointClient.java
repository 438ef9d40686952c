package org.justonce.endpoint;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.apache.hc.client5.http.ConnectTimeoutException;
import org.apache.hc.client5.http.DnsResolver;
import org.apache.hc.client5.http.SystemDefaultDnsResolver;
import org.apache.hc.client5.http.classic.methods.HttpPost;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManager;
import org.apache.hc.client5.http.ssl.TlsSocketStrategy;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import org.apache.hc.core5.io.CloseMode;
import org.justonce.outbound.OutboundClients;
import org.justonce.outbound.OutboundProxy;
import org.justonce.sql.Identifiers;
import org.justonce.sql.StoredInstant;

/**
 * The HTTP client for outbound webhooks. Each call makes one attempt to post one signed event.
 *
 * <p>To defeat DNS rebinding, the client resolves a host once per connection and connects only to
 * an address that {@link TargetPolicy} permits. A proxy also gets that address instead of the name.
 *
 * <p>Source: Standard Webhooks 1.0, "Webhook headers".
 */
final class EndpointClient implements AutoCloseable {

  static final int MAX_BODY_BYTES = 1024;

  interface Resolver {
    InetAddress[] resolve(String host) throws UnknownHostException;
  }

  private final TargetPolicy targetPolicy;
  private final Resolver resolver;
  private final Duration timeout;
  private final ScheduledExecutorService timeoutTimer;
  private final List<PoolingHttpClientConnectionManager> pools = new ArrayList<>();
  private final CloseableHttpClient httpClient;
  private final CloseableHttpClient httpsClient;
  private final CloseableHttpClient proxyClient;
  private final OutboundProxy proxy;

  /** Trusts the certificates that the JVM trusts. */
  EndpointClient(
      TargetPolicy targetPolicy,
      Duration timeout,
      ScheduledExecutorService timeoutTimer,
      OutboundProxy proxy) {
    this(
        targetPolicy,
        timeout,
        timeoutTimer,
        proxy,
        InetAddress::getAllByName,
        OutboundClients.javaTrustStore());
  }

  EndpointClient(
      TargetPolicy targetPolicy,
      Duration timeout,
      ScheduledExecutorService timeoutTimer,
      OutboundProxy proxy,
      Resolver resolver,
      TlsSocketStrategy tls) {
    this.targetPolicy = targetPolicy;
    this.resolver = resolver;
    this.timeout = timeout;
    this.timeoutTimer = timeoutTimer;
    this.proxy = proxy;
    this.httpClient = client(new PermittedAddresses(false), tls, OutboundProxy.none());
    this.httpsClient = client(new PermittedAddresses(true), tls, OutboundProxy.none());
    this.proxyClient = client(SystemDefaultDnsResolver.INSTANCE, tls, proxy.withoutBypassList());
  }

  /** Connecting gets half of the timeout, which leaves time to try a second address. */
  private CloseableHttpClient client(
      DnsResolver dns, TlsSocketStrategy tls, OutboundProxy clientProxy) {
    PoolingHttpClientConnectionManager pool =
        OutboundClients.pool(timeout.dividedBy(2), timeout.multipliedBy(2), tls)
            .setDnsResolver(dns)
            .build();
    pools.add(pool);
    return OutboundClients.builder(pool, clientProxy).build();
  }

  private final class PermittedAddresses implements DnsResolver {

    private final boolean isTls;

    PermittedAddresses(boolean isTls) {
      this.isTls = isTls;
    }

    @Override
    public InetAddress[] resolve(String host) throws UnknownHostException {
      InetAddress[] permitted =
          Stream.of(resolver.resolve(host))
              .filter(address -> targetPolicy.permits(address, isTls))
              .toArray(InetAddress[]::new);
      if (permitted.length == 0) {
        throw new ForbiddenAddressException();
      }
      return permitted;
    }

    @Override
    public String resolveCanonicalHostname(String host) {
      return host;
    }
  }

  private static final class ForbiddenAddressException extends UnknownHostException {}

  /** Makes one attempt, which ends within the timeout unless DNS takes longer. Never throws. */
  Attempt send(ClaimedDelivery claim) {
    String id = Identifiers.next();
    Instant now = StoredInstant.now();
    long startNanos = System.nanoTime();
    Outcome outcome;
    try {
      outcome = exchange(request(claim, now));
    } catch (RuntimeException | Error e) {
      outcome = new Outcome(null, describeFailure(e), Duration.ZERO);
    }
    int millis = (int) Duration.ofNanos(System.nanoTime() - startNanos).toMillis();
    String eventId = claim.delivery().eventId();
    return new Attempt(
        id, eventId, now, millis, outcome.status(), outcome.text(), outcome.retryAfter());
  }

  /** Without a response, the status is null and the text describes the failure. */
  private record Outcome(Integer status, String text, Duration retryAfter) {}

  private static HttpPost request(ClaimedDelivery claim, Instant now) {
    String id = claim.delivery().eventId();
    byte[] body = claim.delivery().payload().getBytes(StandardCharsets.UTF_8);
    HttpPost post = new HttpPost(claim.url());
    claim.headers().forEach(post::addHeader);
    post.addHeader("Content-Type", "application/json");
    post.addHeader("webhook-id", id);
    post.addHeader("webhook-timestamp", now.getEpochSecond());
    post.addHeader("webhook-signature", claim.secrets().sign(id, now, body));
    post.setEntity(new ByteArrayEntity(body, null));
    return post;
  }

  /** Sends the request. The response's status counts even if its body cannot be read. */
  private Outcome exchange(HttpPost post) {
    Future<?> deadline =
        timeoutTimer.schedule(post::cancel, timeout.toMillis(), TimeUnit.MILLISECONDS);
    Integer status = null;
    Duration retryAfter = Duration.ZERO;
    byte[] body = new byte[0];
    try (ClassicHttpResponse response = open(post)) {
      status = response.getCode();
      if (response.containsHeader("Retry-After")) {
        retryAfter =
            RetryAfter.of(response.getFirstHeader("Retry-After").getValue(), StoredInstant.now());
      }
      if (response.getEntity() != null) {
        body = response.getEntity().getContent().readNBytes(MAX_BODY_BYTES);
      }
      if (body.length == MAX_BODY_BYTES) {
        // Abort, because closing the response would read the rest of the body.
        post.cancel();
      }
    } catch (IOException | RuntimeException e) {
      if (status == null) {
        return new Outcome(
            null,
            post.isCancelled() || isReadTimeout(e)
                ? "No answer within " + timeout.toMillis() + " ms."
                : describeFailure(e),
            Duration.ZERO);
      }
    } finally {
      deadline.cancel(false);
    }
    return new Outcome(status, sanitize(new String(body, StandardCharsets.UTF_8)), retryAfter);
  }

  private ClassicHttpResponse open(HttpPost post) throws IOException {
    HttpHost host = new HttpHost(post.getScheme(), post.getAuthority());
    boolean isTls = host.getSchemeName().equals("https");
    if (isTls && proxy.isUsedFor(host.getHostName())) {
      InetAddress checkedAddress = new PermittedAddresses(true).resolve(host.getHostName())[0];
      return proxyClient.executeOpen(
          new HttpHost("https", checkedAddress.getHostAddress(), host.getPort()), post, null);
    }
    return (isTls ? httpsClient : httpClient).executeOpen(host, post, null);
  }

  /** Whether a read timed out, which happens if the task that cancels the request runs late. */
  private static boolean isReadTimeout(Exception failure) {
    return failure instanceof SocketTimeoutException
        && !(failure instanceof ConnectTimeoutException);
  }

  /** Describes a failure to the tenant, without addresses that would reveal our network. */
  private static String describeFailure(Throwable failure) {
    if (failure instanceof ForbiddenAddressException) {
      return "The host has a private address, which no operator has allowed.";
    }
    if (failure instanceof UnknownHostException) {
      return "The host name is unknown.";
    }
    if (failure instanceof SSLException) {
      return sanitize("TLS failed: " + failure.getMessage());
    }
    if (failure instanceof ConnectTimeoutException) {
      return "No connection in time.";
    }
    if (failure instanceof ConnectException || failure instanceof NoRouteToHostException) {
      return "The connection was refused, or the host is unreachable.";
    }
    return "The connection ended without an HTTP answer ("
        + failure.getClass().getSimpleName()
        + ").";
  }

  private static String sanitize(String text) {
    return text.substring(0, Math.min(text.length(), MAX_BODY_BYTES))
        .replaceAll("[\\p{Cc}\\p{Cs}&&[^\\n\\t]]", " ");
  }

  void closeExpiredConnections() {
    pools.forEach(PoolingHttpClientConnectionManager::closeExpired);
  }

  @Override
  public void close() {
    proxyClient.close(CloseMode.IMMEDIATE);
    httpClient.close(CloseMode.IMMEDIATE);
    httpsClient.close(CloseMode.IMMEDIATE);
  }
}
