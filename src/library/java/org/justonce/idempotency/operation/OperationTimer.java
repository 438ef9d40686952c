package org.justonce.idempotency.operation;

import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.time.Duration;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Consumer;
import org.eclipse.microprofile.metrics.Metadata;
import org.eclipse.microprofile.metrics.Tag;
import org.justonce.container.NodeSingleton;
import org.justonce.idempotency.replay.StoredResponse;
import org.justonce.metrics.Meters;

/**
 * Shows how long calls of protected operations take on this node, from their arrival behind the
 * login to the end of their answer: {@code justonce_operation_seconds}, by operation, hundred of
 * the status, and whether the answer is a replay.
 */
@NodeSingleton
public class OperationTimer {

  private static final Metadata TIMES =
      Metadata.builder()
          .withName("justonce_operation")
          .withDescription("Duration of calls to protected operations.")
          .build();

  @Inject private Meters metrics;

  private final ConcurrentMap<Kind, Consumer<Duration>> timers = new ConcurrentHashMap<>();

  private record Kind(String operation, int status, boolean replay) {}

  /** Notes the end of a request; one that was routed to no protected operation is left out. */
  public void ended(HttpServletRequest request, HttpServletResponse response, Duration time) {
    OperationPolicy operation = OperationPolicies.attachedTo(request).orElse(null);
    if (operation != null) {
      Kind kind =
          new Kind(
              operation.name(),
              response.getStatus() / 100,
              response.getHeader(StoredResponse.REPLAYED) != null);
      timers.computeIfAbsent(kind, this::timer).accept(time);
    }
  }

  private Consumer<Duration> timer(Kind kind) {
    return metrics.timer(
        TIMES,
        new Tag("operation", shortName(kind.operation())),
        new Tag("status", kind.status() + "xx"),
        new Tag("replay", String.valueOf(kind.replay())));
  }

  /** Class and method, without the package. */
  private static String shortName(String operation) {
    int method = operation.lastIndexOf('.');
    return operation.substring(operation.lastIndexOf('.', method - 1) + 1);
  }
}
