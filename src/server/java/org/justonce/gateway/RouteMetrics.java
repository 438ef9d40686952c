package org.justonce.gateway;

import java.time.Duration;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.eclipse.microprofile.metrics.Metadata;
import org.eclipse.microprofile.metrics.Tag;
import org.justonce.idempotency.IdempotencyProblem;
import org.justonce.metrics.Meters;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.ProblemType;

/**
 * The metrics of one gateway route: {@code justonce_gateway_requests_total} by outcome, and {@code
 * justonce_gateway_service_seconds}.
 */
final class RouteMetrics {

  /** The outcome of a request; its lower-case name is the value of the metric's tag. */
  enum Outcome {
    /** The service responded, and the response was stored. */
    FIRST,
    /** The idempotency key's stored response was replayed. */
    REPLAYED,
    /** The service responded to a request with a safe method or without a key. */
    UNKEYED,
    /** The service responded with a status that is not stored. */
    NOT_STORED,
    /** An earlier request with the same idempotency key is still running. */
    IN_PROGRESS,
    /** The idempotency key was already used for a different request. */
    REUSED,
    EXPIRED,
    /** The idempotency store is down, or the node rejects all writes. */
    UNAVAILABLE,
    OVERLOADED,
    /** The service or its authentication URL sent no complete response. */
    SERVICE_FAILED,
    /** The caller was told that the effect at the service is unknown. */
    EFFECT_UNKNOWN,
    /** The caller or its request was rejected. */
    REFUSED
  }

  private static final Map<ProblemType, Outcome> OUTCOME_BY_PROBLEM =
      Map.of(
          IdempotencyProblem.REQUEST_IN_PROGRESS, Outcome.IN_PROGRESS,
          IdempotencyProblem.KEY_REUSED, Outcome.REUSED,
          IdempotencyProblem.KEY_TAKEN, Outcome.REUSED,
          IdempotencyProblem.KEY_EXPIRED, Outcome.EXPIRED,
          IdempotencyProblem.OVERLOADED, Outcome.OVERLOADED,
          CommonProblem.IDEMPOTENCY_UNAVAILABLE, Outcome.UNAVAILABLE,
          GatewayProblem.ANSWER_NOT_STORED, Outcome.UNAVAILABLE,
          CommonProblem.EFFECT_UNKNOWN, Outcome.EFFECT_UNKNOWN);

  private static final Metadata REQUESTS =
      Metadata.builder()
          .withName("justonce_gateway_requests")
          .withDescription("Requests to the gateway by route and outcome.")
          .build();
  private static final Metadata SERVICE_TIME =
      Metadata.builder()
          .withName("justonce_gateway_service")
          .withDescription("Time that the service of a route takes.")
          .build();

  private final Map<Outcome, LongConsumer> counters = new EnumMap<>(Outcome.class);
  private final Consumer<Duration> timer;

  RouteMetrics(Route route, Meters meters) {
    Tag routeTag = new Tag("route", route.name());
    for (Outcome outcome : Outcome.values()) {
      Tag outcomeTag = new Tag("outcome", outcome.name().toLowerCase(Locale.ROOT));
      counters.put(outcome, meters.counter(REQUESTS, routeTag, outcomeTag));
    }
    timer = meters.timer(SERVICE_TIME, routeTag);
  }

  void count(Outcome outcome) {
    counters.get(outcome).accept(1);
  }

  void count(ProblemType problem) {
    Outcome fallback = problem instanceof GatewayProblem ? Outcome.SERVICE_FAILED : Outcome.REFUSED;
    count(OUTCOME_BY_PROBLEM.getOrDefault(problem, fallback));
  }

  void recordServiceTime(Duration time) {
    timer.accept(time);
  }
}
