package org.justonce.gateway;

import java.net.URI;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.justonce.idempotency.IdempotencyProblem;
import org.justonce.idempotency.StoredAnswer;
import org.justonce.platform.Log;
import org.justonce.platform.ProblemException;

/** The upstream service of a gateway route, with its HTTP client, concurrency limit and metrics. */
final class UpstreamService implements AutoCloseable {

  private static final Log LOG = Log.of(UpstreamService.class);

  private final Route route;
  private final ServiceClient client;
  private final RouteMetrics metrics;
  private final Duration maxPermitWait;
  private final Semaphore requestPermits;
  private final Semaphore streamPermits;
  private final AtomicBoolean isFailing = new AtomicBoolean();

  UpstreamService(
      Route route,
      ServiceClient client,
      RouteMetrics metrics,
      Duration maxPermitWait,
      Semaphore streamPermits) {
    this.route = route;
    this.client = client;
    this.metrics = metrics;
    this.streamPermits = streamPermits;
    this.maxPermitWait = maxPermitWait;
    this.requestPermits = new Semaphore(route.maxConcurrent(), true);
  }

  Route route() {
    return route;
  }

  RouteMetrics metrics() {
    return metrics;
  }

  /**
   * Acquires one of the route's permits, which keep a slow service from occupying all threads. At
   * most as many requests may wait as there are permits.
   *
   * @throws ProblemException 503 {@code overloaded}
   */
  Permit acquirePermit() {
    if (!tryAcquirePermit()) {
      throw new ProblemException(
          IdempotencyProblem.OVERLOADED, "Too many requests are waiting for this service.");
    }
    return new Permit();
  }

  static ProblemException tooManyStreams() {
    return new ProblemException(
        IdempotencyProblem.OVERLOADED,
        "This node has justonce.gateway.max-streams uploads, downloads and event streams open.");
  }

  /** Allows one request to occupy a server thread until the permit is closed. */
  final class Permit implements AutoCloseable {

    private Semaphore semaphore = requestPermits;

    /** Exchanges the route's permit for a long-lived stream permit, if the node has one free. */
    boolean trySwitchToStream() {
      if (!streamPermits.tryAcquire()) {
        return false;
      }
      semaphore.release();
      semaphore = streamPermits;
      return true;
    }

    @Override
    public void close() {
      semaphore.release();
    }
  }

  private boolean tryAcquirePermit() {
    Duration wait =
        requestPermits.getQueueLength() < route.maxConcurrent() ? maxPermitWait : Duration.ZERO;
    try {
      return requestPermits.tryAcquire(wait.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Sends the request to the service. The first of several failures in a row is logged. */
  ServiceResponse send(ServiceRequest request) throws NoResponseException {
    long startNanos = System.nanoTime();
    try {
      ServiceResponse response = client.send(route.url(), request);
      if (isFailing.compareAndSet(true, false)) {
        LOG.info("The service of " + route + " answers again");
      }
      return response;
    } catch (NoResponseException e) {
      if (isFailing.compareAndSet(false, true)) {
        LOG.warn("The service of " + route + " gave no answer: " + Log.line(e.getMessage()));
      }
      throw e;
    } finally {
      metrics.recordServiceTime(Duration.ofNanos(System.nanoTime() - startNanos));
    }
  }

  /** Asks the service to authenticate a caller. A response body that is too large is dropped. */
  StoredAnswer sendLoginCheck(URI authUrl, ServiceRequest request) throws NoResponseException {
    try (ServiceResponse response = client.send(authUrl, request)) {
      return response.readFully().orElse(response.head());
    }
  }

  @Override
  public void close() {
    client.close();
  }
}
