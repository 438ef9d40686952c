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
import org.justonce.platform.CommonProblem;
import org.justonce.platform.Meters;
import org.justonce.platform.ProblemType;

/**
 * What one route shows at {@code /metrics}: {@code justonce_gateway_requests_total} by outcome, and
 * {@code justonce_gateway_service_seconds}.
 */
final class RouteFigures {

  /** What has become of a request. */
  enum Outcome {
    /** The service answered, and the answer is stored. */
    FIRST,
    /** It got the answer that its key had before. */
    REPLAYED,
    /** The service answered a request that is safe, or has no key. */
    UNKEYED,
    /** The service answered with a status that is not stored. */
    NOT_STORED,
    IN_PROGRESS,
    REUSED,
    EXPIRED,
    /** The store is down, or the fail-fast switch is closed. */
    UNAVAILABLE,
    OVERLOADED,
    /** The service or its login check gave no whole answer. */
    SERVICE_FAILED,
    /** The caller was told that nobody knows what the service has done. */
    EFFECT_UNKNOWN,
    /** The caller or its request was refused. */
    REFUSED
  }

  private static final Map<ProblemType, Outcome> OF_PROBLEMS =
      Map.of(
          IdempotencyProblem.REQUEST_IN_PROGRESS, Outcome.IN_PROGRESS,
          IdempotencyProblem.KEY_REUSED, Outcome.REUSED,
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
  private static final Metadata SERVICE =
      Metadata.builder()
          .withName("justonce_gateway_service")
          .withDescription("Time that the service of a route takes.")
          .build();

  private final Map<Outcome, LongConsumer> counters = new EnumMap<>(Outcome.class);
  private final Consumer<Duration> timer;

  RouteFigures(Route route, Meters meters) {
    Tag name = new Tag("route", route.name());
    for (Outcome outcome : Outcome.values()) {
      Tag what = new Tag("outcome", outcome.name().toLowerCase(Locale.ROOT));
      counters.put(outcome, meters.counter(REQUESTS, name, what));
    }
    timer = meters.timer(SERVICE, name);
  }

  void count(Outcome outcome) {
    counters.get(outcome).accept(1);
  }

  void count(ProblemType problem) {
    Outcome other = problem instanceof GatewayProblem ? Outcome.SERVICE_FAILED : Outcome.REFUSED;
    count(OF_PROBLEMS.getOrDefault(problem, other));
  }

  void took(Duration time) {
    timer.accept(time);
  }
}
