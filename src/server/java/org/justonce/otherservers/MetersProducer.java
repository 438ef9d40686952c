package org.justonce.otherservers;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Alternative;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import jakarta.interceptor.Interceptor;
import org.eclipse.microprofile.config.Config;
import org.justonce.metrics.Meters;
import org.justonce.metrics.ServerMeters;

/** Produces the server's meters if it has MicroProfile Metrics, and else a Prometheus registry. */
@Alternative
@Priority(Interceptor.Priority.APPLICATION)
@ApplicationScoped
class MetersProducer {
  @Produces
  @Singleton
  Meters meters(ServerMeters serverMeters, Config settings) {
    if (serverMeters.isAvailable()) {
      return serverMeters;
    }
    return new PrometheusMeters(
        new TimerBuckets(
            settings
                .getOptionalValue("mp.metrics.distribution.timer.buckets", String.class)
                .orElse("")));
  }
}
