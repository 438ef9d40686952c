package org.justonce.idempotency.administration;

import jakarta.annotation.PostConstruct;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import org.eclipse.microprofile.metrics.Tag;
import org.justonce.idempotency.FailFastCause;
import org.justonce.idempotency.FailFastSwitch;
import org.justonce.idempotency.claim.RunningKeys;
import org.justonce.metrics.Figures;

/** Shows what the API layer holds on this node now. */
@ApplicationScoped
@Singleton
@Startup
public class ApiFigures {

  @Inject private Figures figures;
  @Inject private RunningKeys running;
  @Inject private FailFastSwitch failFast;

  @PostConstruct
  void show() {
    figures.show(
        "justonce_keys_running",
        "Idempotency keys whose first request is still running on this node.",
        running::count);
    figures.show(
        "justonce_oldest_running_key_seconds",
        "Age of the oldest running key in seconds; 0 if none is running.",
        () -> running.longest().toNanos() / 1e9);
    for (FailFastCause cause : FailFastCause.values()) {
      figures.show(
          "justonce_fail_fast_closed",
          "1 while this node refuses protected operations for this reason.",
          () -> failFast.causes().contains(cause) ? 1 : 0,
          new Tag("cause", cause.wireName()));
    }
  }
}
