package org.justonce.provider;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.IOException;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import org.apache.hc.core5.http.ContentTooLongException;
import org.justonce.outbound.OutboundHttp;
import org.justonce.outbound.OutboundRequest;
import org.justonce.outbound.OutboundResponse;
import org.justonce.platform.Log;

/** Sends requests to payment providers. */
@ApplicationScoped
public class ProviderHttp {

  private static final Log LOG = Log.of(ProviderHttp.class);

  @Inject private OutboundHttp http;

  /**
   * Sends a request that may arrive twice, and waits for the whole answer.
   *
   * <p>A connection that was idle may have been dropped on the way without a word, and the first
   * request on it finds out. It is sent once more then.
   *
   * @param mostBytes that the answer's body may have
   * @throws TimeoutException when the answer is not complete within the provider's timeout
   * @throws IOException when there is none
   */
  public OutboundResponse send(ProviderSettings provider, OutboundRequest request, int mostBytes)
      throws IOException, TimeoutException, InterruptedException {
    long end = System.nanoTime() + provider.timeout().toNanos();
    try {
      return send(request, mostBytes, end);
    } catch (ContentTooLongException e) {
      throw e;
    } catch (IOException e) {
      LOG.trace("Payment provider " + provider.name() + " is asked once more", e);
      return send(request, mostBytes, end);
    }
  }

  private OutboundResponse send(OutboundRequest request, int mostBytes, long end)
      throws IOException, TimeoutException, InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    return http.send(request, Duration.ofNanos(end - System.nanoTime()), mostBytes);
  }

  /** An id as a part of a path or query. */
  public static String encoded(String id) {
    return URLEncoder.encode(id, UTF_8).replace("+", "%20");
  }
}
