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
import org.justonce.outbound.OutboundSwitch;
import org.justonce.platform.Log;

/** Sends requests to payment providers. */
@ApplicationScoped
public class ProviderHttp {

  private static final Log LOG = Log.of(ProviderHttp.class);

  @Inject private OutboundHttp http;
  @Inject private OutboundSwitch outbound;

  /** The request was not sent, because the {@link OutboundSwitch} is off. */
  static final class StoppedException extends IOException {
    private static final long serialVersionUID = 1L;
  }

  /**
   * Sends a request that is safe to repeat, and waits for the complete response.
   *
   * <p>The request is retried once after an I/O error, because the network may have silently
   * dropped an idle connection.
   *
   * @throws TimeoutException when the response is not complete within the provider's timeout
   * @throws IOException when there is no response, or outbound calls are stopped
   */
  public OutboundResponse send(
      ProviderSettings provider, OutboundRequest request, int maxResponseBytes)
      throws IOException, TimeoutException, InterruptedException {
    if (outbound.isOff()) {
      throw new StoppedException();
    }
    long deadlineNanos = System.nanoTime() + provider.timeout().toNanos();
    try {
      return send(request, maxResponseBytes, deadlineNanos);
    } catch (ContentTooLongException e) {
      throw e;
    } catch (IOException e) {
      LOG.trace("Payment provider " + provider.name() + " is asked once more", e);
      return send(request, maxResponseBytes, deadlineNanos);
    }
  }

  private OutboundResponse send(OutboundRequest request, int maxResponseBytes, long deadlineNanos)
      throws IOException, TimeoutException, InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    return http.send(
        request, Duration.ofNanos(deadlineNanos - System.nanoTime()), maxResponseBytes);
  }

  public static String urlEncode(String id) {
    return URLEncoder.encode(id, UTF_8).replace("+", "%20");
  }
}
