package org.justonce.idempotency.admission;

import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import java.time.Duration;
import java.util.Collections;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.justonce.container.NodeSingleton;
import org.justonce.throttle.FairQueue;

/**
 * The callers that wait for the answer of a running twin, as {@code Prefer: wait} asks. Each
 * occupies a thread and nothing else, so there is a limit to their number; beyond it a caller does
 * not wait.
 */
@NodeSingleton
public class WaitingCallers {

  private final int maxWaiting;
  private final Duration maxWait;
  private final FairQueue.Lane places;

  @Inject
  WaitingCallers(
      @ConfigProperty(name = "justonce.idempotency.max-waiting", defaultValue = "16")
          int maxWaiting,
      @ConfigProperty(name = "justonce.idempotency.max-wait", defaultValue = "PT30S")
          Duration maxWait) {
    this.maxWaiting = maxWaiting;
    this.maxWait = maxWait;
    this.places = FairQueue.laneWithReserve(maxWaiting);
  }

  public int maxWaiting() {
    return maxWaiting;
  }

  public Duration maxWait() {
    return maxWait;
  }

  /** The patience of the request's sender, within the limits. */
  public Patience patience(HttpServletRequest request) {
    int wanted = WaitPreference.seconds(Collections.list(request.getHeaders("Prefer"))).orElse(0);
    return new Patience(request, (int) Math.min(wanted, maxWait.toSeconds()), places);
  }
}
