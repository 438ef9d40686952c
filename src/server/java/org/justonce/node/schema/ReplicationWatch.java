package org.justonce.node.schema;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.time.Duration;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.HealthCheckResponseBuilder;
import org.justonce.metrics.Figures;
import org.justonce.node.job.JobSchedule;
import org.justonce.platform.Log;

/** Reports when a failover could lose commits, and when commits wait for a standby. */
@ApplicationScoped
public class ReplicationWatch {

  private static final Log LOG = Log.of(ReplicationWatch.class);
  private static final Duration PERIOD = Duration.ofSeconds(2);

  @Inject private Figures gauges;
  @Inject private ReplicationProbe probe;

  private volatile ReplicationState state = ReplicationState.UNKNOWN;
  private ReplicationState lastLoggedState = ReplicationState.NONE;

  void schedule(@Observes JobSchedule jobs) {
    registerGauge(
        "justonce_replication_asynchronous",
        "1 while the database confirms commits before a standby that may take over has them.",
        ReplicationState.ASYNCHRONOUS);
    registerGauge(
        "justonce_replication_waiting",
        "1 while commits wait for a synchronous standby that is not there.",
        ReplicationState.WAITING_FOR_STANDBY);
    refresh();
    jobs.every(PERIOD, "Check of the database's standbys", this::refresh);
  }

  private void registerGauge(String name, String description, ReplicationState reportedState) {
    gauges.show(
        name,
        description,
        () -> state == ReplicationState.UNKNOWN ? Double.NaN : (state == reportedState ? 1 : 0));
  }

  /** The database's health. It is down while commits wait, since no order can succeed then. */
  public HealthCheckResponse health(boolean isReachable) {
    ReplicationState current = state;
    HealthCheckResponseBuilder response =
        HealthCheckResponse.named("database").withData("replication", current.wireName());
    if (current == ReplicationState.ASYNCHRONOUS) {
      response.withData("degraded", true);
    }
    return response.status(isReachable && current != ReplicationState.WAITING_FOR_STANDBY).build();
  }

  private void refresh() {
    try {
      state = probe.read();
    } catch (RuntimeException e) {
      LOG.trace("Cannot read how the database replicates", e);
      state = ReplicationProbe.stateAfterFailure(e);
    }
    if (state != lastLoggedState && state != ReplicationState.UNKNOWN) {
      lastLoggedState = state;
      switch (lastLoggedState) {
        case ASYNCHRONOUS ->
            LOG.warn(
                "The database's standbys are asynchronous: a failover can lose confirmed orders and payments. Set synchronous_standby_names. If they are read replicas that are never promoted, set justonce.db.async-standbys=read-replicas");
        case WAITING_FOR_STANDBY ->
            LOG.warn(
                "The database confirms no commit: it waits for a synchronous standby. Start a standby, or correct synchronous_standby_names");
        default -> LOG.info("Replication of the database: " + lastLoggedState.wireName());
      }
    }
  }
}
