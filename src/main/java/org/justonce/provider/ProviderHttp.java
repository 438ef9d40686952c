package org.justonce.provider;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.justonce.platform.Log;

/**
 * Sends requests to payment providers, and follows no redirect.
 *
 * <p>Answers are received on threads that the container makes for this purpose: the server's own
 * may all be waiting for these answers.
 */
@ApplicationScoped
class ProviderHttp {

  private static final Log LOG = Log.of(ProviderHttp.class);

  @Resource private ManagedThreadFactory containersThreads;

  private ExecutorService threads;
  private HttpClient http;

  @PostConstruct
  void open() {
    threads = Executors.newCachedThreadPool(containersThreads);
    http =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .followRedirects(HttpClient.Redirect.NEVER)
            .executor(threads)
            .build();
  }

  @PreDestroy
  void close() {
    threads.shutdownNow();
  }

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
  HttpResponse<byte[]> send(ProviderSettings provider, HttpRequest request, int mostBytes)
      throws IOException, TimeoutException, InterruptedException {
    long end = System.nanoTime() + provider.timeout().toNanos();
    try {
      return send(request, mostBytes, end);
    } catch (HttpTimeoutException | BoundedBody.TooLongException e) {
      throw e;
    } catch (IOException e) {
      LOG.trace("Payment provider " + provider.name() + " is asked once more", e);
      return send(request, mostBytes, end);
    }
  }

  private HttpResponse<byte[]> send(HttpRequest request, int mostBytes, long end)
      throws IOException, TimeoutException, InterruptedException {
    CompletableFuture<HttpResponse<byte[]>> answer =
        http.sendAsync(request, head -> new BoundedBody(mostBytes));
    try {
      return answer.get(Math.max(0, end - System.nanoTime()), TimeUnit.NANOSECONDS);
    } catch (ExecutionException e) {
      throw e.getCause() instanceof IOException lost ? lost : new IOException(e.getCause());
    } finally {
      answer.cancel(true);
    }
  }

  /** An id as a part of a path or query. */
  static String encoded(String id) {
    return URLEncoder.encode(id, UTF_8).replace("+", "%20");
  }
}
