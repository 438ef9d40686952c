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

/** A route at work: its connections, and its share of the server's threads. */
final class Service implements AutoCloseable {

  private static final Log LOG = Log.of(Service.class);

  private final Route route;
  private final ServiceClient client;
  private final RouteFigures figures;
  private final Duration admissionWait;
  private final Semaphore places;
  private final Semaphore streams;
  private final AtomicBoolean failing = new AtomicBoolean();

  Service(
      Route route,
      ServiceClient client,
      RouteFigures figures,
      Duration admissionWait,
      Semaphore streams) {
    this.route = route;
    this.client = client;
    this.figures = figures;
    this.streams = streams;
    this.admissionWait = admissionWait;
    this.places = new Semaphore(route.maxConcurrent(), true);
  }

  Route route() {
    return route;
  }

  RouteFigures figures() {
    return figures;
  }

  /**
   * Takes one of the route's places, so that a slow service cannot take all threads. As many
   * requests as there are places may wait for one.
   *
   * @throws ProblemException 503 {@code overloaded}
   */
  Place admit() {
    if (!takePlace()) {
      throw new ProblemException(
          IdempotencyProblem.OVERLOADED, "Too many requests are waiting for this service.");
    }
    return new Place();
  }

  static ProblemException tooManyStreams() {
    return new ProblemException(
        IdempotencyProblem.OVERLOADED,
        "This node has justonce.gateway.max-streams uploads, downloads and event streams open.");
  }

  /** The right of one request to a thread. */
  final class Place implements AutoCloseable {

    private Semaphore taken = places;

    /** Trades it for one of the node's streams, which may last; false if all are taken. */
    boolean becomeStream() {
      if (!streams.tryAcquire()) {
        return false;
      }
      taken.release();
      taken = streams;
      return true;
    }

    @Override
    public void close() {
      taken.release();
    }
  }

  private boolean takePlace() {
    Duration wait = places.getQueueLength() < route.maxConcurrent() ? admissionWait : Duration.ZERO;
    try {
      return places.tryAcquire(wait.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Sends the request to the service. The first of several failures in a row is logged. */
  ServiceResponse send(ServiceRequest request) throws NoAnswerException {
    long begun = System.nanoTime();
    try {
      ServiceResponse answer = client.send(route.url(), request);
      if (failing.compareAndSet(true, false)) {
        LOG.info("The service of " + route + " answers again");
      }
      return answer;
    } catch (NoAnswerException e) {
      if (failing.compareAndSet(false, true)) {
        LOG.warn("The service of " + route + " gave no answer: " + Log.line(e.getMessage()));
      }
      throw e;
    } finally {
      figures.took(Duration.ofNanos(System.nanoTime() - begun));
    }
  }

  /** Sends the request to the login check. */
  StoredAnswer check(URI authUrl, ServiceRequest request) throws NoAnswerException {
    try (ServiceResponse response = client.send(authUrl, request)) {
      return response.whole().orElse(response.head());
    }
  }

  @Override
  public void close() {
    client.close();
  }
}
