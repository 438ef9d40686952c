package org.justonce.admin;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.HealthCheckResponseBuilder;
import org.eclipse.microprofile.health.Readiness;
import org.justonce.broker.DestinationWatch;
import org.justonce.broker.PairWatch;
import org.justonce.broker.QueueState;
import org.justonce.messaging.outbox.OutboxRelay;

/**
 * Tells whether the broker can be reached, is the only active one, and its queues are consumed. A
 * node is ready without it: orders and payments are taken, their events wait in the outbox, and
 * messages wait at the broker.
 */
@Readiness
@ApplicationScoped
public class BrokerReadiness implements HealthCheck {

  @EJB private OutboxRelay relay;
  @Inject private DestinationWatch destinations;
  @Inject private PairWatch pair;

  @Override
  public HealthCheckResponse call() {
    HealthCheckResponseBuilder response = HealthCheckResponse.named("broker").up();
    boolean isDegraded =
        !relay.reachesBroker().orElse(true) || !destinations.lossyDestinations().isEmpty();
    if (pair.splitBrain().isPresent()) {
      isDegraded = true;
      response.withData("split", true);
    }
    for (QueueState state : destinations.queues()) {
      isDegraded |= state.fault() != null;
      if (state.consumers() != null) {
        response.withData(state.queue().consumer() + "-consumers", state.consumers());
      }
    }
    return response.withData("degraded", isDegraded).build();
  }
}
