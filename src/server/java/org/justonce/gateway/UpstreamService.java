package org.justonce.gateway;

import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.justonce.idempotency.IdempotencyProblem;
import org.justonce.idempotency.replay.StoredResponse;
import org.justonce.platform.Log;
import org.justonce.platform.ProblemException;
import org.justonce.throttle.FairQueue;

/** The upstream service of a gateway route, with its HTTP client, concurrency limit and metrics. */
final class UpstreamService implements AutoCloseable {

  private static final Log LOG = Log.of(UpstreamService.class);

  private final Route route;
  private final ServiceClient client;
  private final RouteMetrics metrics;
  private final Duration maxPermitWait;
  private final FairQueue.Lane requestPermits;
  private final FairQueue.Lane streamPermits;
  private final AtomicBoolean isFailing = new AtomicBoolean();

  UpstreamService(
      Route route,
      ServiceClient client,
      RouteMetrics metrics,
      Duration maxPermitWait,
      FairQueue.Lane streamPermits) {
    this.route = route;
    this.client = client;
    this.metrics = metrics;
    this.streamPermits = streamPermits;
    this.maxPermitWait = maxPermitWait;
    this.requestPermits = new FairQueue(route.maxConcurrent()).addLane(route.maxConcurrent());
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
   * @param tenant whose share of the permits the request takes
   * @throws ProblemException 503 {@code overloaded}
   */
  Permit acquirePermit(String tenant) {
    return requestPermits
        .acquire(tenant, Set.of(), maxPermitWait)
        .map(permit -> new Permit(tenant, permit))
        .orElseThrow(
            () ->
                new ProblemException(
                    IdempotencyProblem.OVERLOADED,
                    "Too many requests are waiting for this service."));
  }

  static ProblemException tooManyStreams() {
    return new ProblemException(
        IdempotencyProblem.OVERLOADED,
        "This node has justonce.gateway.max-streams uploads, downloads and event streams open.");
  }

  /** Allows one request to occupy a server thread until the permit is closed. */
  final class Permit implements AutoCloseable {

    private final String tenant;
    private final FairQueue.Permit routePermit;
    private Optional<FairQueue.Permit> streamPermit = Optional.empty();

    private Permit(String tenant, FairQueue.Permit routePermit) {
      this.tenant = tenant;
      this.routePermit = routePermit;
    }

    /** Exchanges the route's permit for a long-lived stream permit, if the node has one free. */
    boolean trySwitchToStream() {
      streamPermit = streamPermit.or(() -> streamPermits.tryAcquire(tenant));
      streamPermit.ifPresent(any -> releaseRoute());
      return streamPermit.isPresent();
    }

    /** Lets the route's next request run. Any thread may call it. */
    void releaseRoute() {
      routePermit.close();
    }

    @Override
    public void close() {
      releaseRoute();
      streamPermit.ifPresent(FairQueue.Permit::close);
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
  StoredResponse sendLoginCheck(URI authUrl, ServiceRequest request) throws NoResponseException {
    try (ServiceResponse response = client.send(authUrl, request)) {
      return response.readFully().orElse(response.head());
    }
  }

  @Override
  public void close() {
    client.close();
  }
}
