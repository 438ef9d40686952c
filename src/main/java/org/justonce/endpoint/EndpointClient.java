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
import org.apache.hc.client5.http.ssl.DefaultClientTlsStrategy;
import org.apache.hc.client5.http.ssl.TlsSocketStrategy;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import org.apache.hc.core5.io.CloseMode;
import org.justonce.outbound.OutboundClients;
import org.justonce.outbound.OutboundProxy;
import org.justonce.platform.Identifiers;
import org.justonce.platform.StoredInstant;

/**
 * Sends one event to one endpoint, once.
 *
 * <p>A name is resolved once for a connection, and the connection is made to an address that was
 * judged. So a name that changes its address gains nothing. A proxy, too, is given that address and
 * not the name.
 *
 * <p>Source: Standard Webhooks 1.0, "Webhook headers".
 */
final class EndpointClient implements AutoCloseable {

  static final int KEPT_BYTES = 1024;

  /** Finds the addresses of a host. */
  interface Resolver {
    InetAddress[] resolve(String host) throws UnknownHostException;
  }

  private final Targets targets;
  private final Resolver resolver;
  private final Duration timeout;
  private final ScheduledExecutorService deadlines;
  private final List<PoolingHttpClientConnectionManager> pools = new ArrayList<>();
  private final CloseableHttpClient plain;
  private final CloseableHttpClient secure;
  private final CloseableHttpClient tunnelled;
  private final OutboundProxy proxy;

  /** Trusts the certificates that the JVM trusts. */
  EndpointClient(
      Targets targets, Duration timeout, ScheduledExecutorService deadlines, OutboundProxy proxy) {
    this(
        targets,
        timeout,
        deadlines,
        proxy,
        InetAddress::getAllByName,
        DefaultClientTlsStrategy.createDefault());
  }

  EndpointClient(
      Targets targets,
      Duration timeout,
      ScheduledExecutorService deadlines,
      OutboundProxy proxy,
      Resolver resolver,
      TlsSocketStrategy tls) {
    this.targets = targets;
    this.resolver = resolver;
    this.timeout = timeout;
    this.deadlines = deadlines;
    this.proxy = proxy;
    this.plain = client(new PermittedAddresses(false), tls, OutboundProxy.none());
    this.secure = client(new PermittedAddresses(true), tls, OutboundProxy.none());
    this.tunnelled = client(SystemDefaultDnsResolver.INSTANCE, tls, proxy.withoutExceptions());
  }

  /** Its connect timeout leaves time for a second address. */
  private CloseableHttpClient client(
      DnsResolver addresses, TlsSocketStrategy tls, OutboundProxy through) {
    PoolingHttpClientConnectionManager pool =
        OutboundClients.pool(timeout.dividedBy(2), timeout.multipliedBy(2))
            .setDnsResolver(addresses)
            .setTlsSocketStrategy(tls)
            .build();
    pools.add(pool);
    return OutboundClients.on(pool, through).setUserAgent("Justonce").build();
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
              .filter(address -> targets.permits(address, isTls))
              .toArray(InetAddress[]::new);
      if (permitted.length == 0) {
        throw new RefusedTargetException();
      }
      return permitted;
    }

    @Override
    public String resolveCanonicalHostname(String host) {
      return host;
    }
  }

  private static final class RefusedTargetException extends UnknownHostException {}

  /** Ends within the timeout, unless the name server takes longer. Never throws. */
  Attempt send(Sending sending) {
    String id = Identifiers.next();
    Instant now = StoredInstant.now();
    long begin = System.nanoTime();
    Answer answer;
    try {
      answer = exchange(request(sending, now));
    } catch (RuntimeException e) {
      answer = new Answer(null, reason(e), Duration.ZERO);
    }
    int millis = (int) Duration.ofNanos(System.nanoTime() - begin).toMillis();
    return new Attempt(
        id,
        sending.delivery().eventId(),
        now,
        millis,
        answer.status(),
        answer.text(),
        answer.retryAfter());
  }

  private record Answer(Integer status, String text, Duration retryAfter) {}

  private static HttpPost request(Sending sending, Instant now) {
    String id = sending.delivery().eventId();
    byte[] body = sending.delivery().payload().getBytes(StandardCharsets.UTF_8);
    HttpPost post = new HttpPost(sending.url());
    sending.headers().forEach(post::addHeader);
    post.addHeader("Content-Type", "application/json");
    post.addHeader("webhook-id", id);
    post.addHeader("webhook-timestamp", now.getEpochSecond());
    post.addHeader("webhook-signature", sending.secrets().sign(id, now, body));
    post.setEntity(new ByteArrayEntity(body, null));
    return post;
  }

  /** The status decides, whatever becomes of the body. */
  private Answer exchange(HttpPost post) {
    Future<?> deadline =
        deadlines.schedule(post::cancel, timeout.toMillis(), TimeUnit.MILLISECONDS);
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
        body = response.getEntity().getContent().readNBytes(KEPT_BYTES);
      }
      if (body.length == KEPT_BYTES) {
        // or closing it would read the rest
        post.cancel();
      }
    } catch (IOException | RuntimeException e) {
      if (status == null) {
        return new Answer(
            null,
            post.isCancelled() || isSilence(e)
                ? "No answer within " + timeout.toMillis() + " ms."
                : reason(e),
            Duration.ZERO);
      }
    } finally {
      deadline.cancel(false);
    }
    return new Answer(status, storable(new String(body, StandardCharsets.UTF_8)), retryAfter);
  }

  private ClassicHttpResponse open(HttpPost post) throws IOException {
    HttpHost host = new HttpHost(post.getScheme(), post.getAuthority());
    boolean isTls = host.getSchemeName().equals("https");
    if (isTls && proxy.serves(host.getHostName())) {
      InetAddress judged = new PermittedAddresses(true).resolve(host.getHostName())[0];
      return tunnelled.executeOpen(
          new HttpHost("https", judged.getHostAddress(), host.getPort()), post, null);
    }
    return (isTls ? secure : plain).executeOpen(host, post, null);
  }

  /** The socket's own timeout comes first when the thread of the deadlines is late. */
  private static boolean isSilence(Exception failure) {
    return failure instanceof SocketTimeoutException
        && !(failure instanceof ConnectTimeoutException);
  }

  /** Names no address: the tenant reads it, and must not learn of the operator's network. */
  private static String reason(Exception failure) {
    if (failure instanceof RefusedTargetException) {
      return "The host has a private address, which no operator has allowed.";
    }
    if (failure instanceof UnknownHostException) {
      return "The host name is unknown.";
    }
    if (failure instanceof SSLException) {
      return storable("TLS failed: " + failure.getMessage());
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

  private static String storable(String text) {
    return text.substring(0, Math.min(text.length(), KEPT_BYTES))
        .replaceAll("[\\p{Cc}\\p{Cs}&&[^\\n\\t]]", " ");
  }

  /** Closes the connections whose time is over. */
  void closeOldConnections() {
    pools.forEach(PoolingHttpClientConnectionManager::closeExpired);
  }

  @Override
  public void close() {
    tunnelled.close(CloseMode.IMMEDIATE);
    plain.close(CloseMode.IMMEDIATE);
    secure.close(CloseMode.IMMEDIATE);
  }
}
