package org.justonce.portability;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Alternative;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import jakarta.interceptor.Interceptor;
import org.eclipse.microprofile.config.Config;
import org.justonce.platform.Meters;
import org.justonce.platform.ServerMeters;

/** Chooses the server's meters where it has some, and else those of the application. */
@Alternative
@Priority(Interceptor.Priority.APPLICATION)
@ApplicationScoped
class MetersChoice {
  @Produces
  @Singleton
  Meters meters(ServerMeters ofServer, Config settings) {
    if (ofServer.isAvailable()) {
      return ofServer;
    }
    return new PrometheusMeters(
        new TimerBuckets(
            settings
                .getOptionalValue("mp.metrics.distribution.timer.buckets", String.class)
                .orElse("")));
  }
}
