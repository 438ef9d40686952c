package org.justonce.application.schema;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.time.Duration;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.HealthCheckResponseBuilder;
import org.justonce.application.job.JobSchedule;
import org.justonce.platform.Figures;
import org.justonce.platform.Log;

/** Reports when a failover could lose commits, and when commits wait for a standby. */
@ApplicationScoped
public class ReplicationWatch {

  private static final Log LOG = Log.of(ReplicationWatch.class);
  private static final Duration PERIOD = Duration.ofSeconds(2);

  @Inject private Figures figures;
  @Inject private ReplicationProbe probe;

  private volatile ReplicationState state = ReplicationState.UNKNOWN;
  private ReplicationState logged = ReplicationState.NONE;

  void schedule(@Observes JobSchedule jobs) {
    show(
        "justonce_replication_asynchronous",
        "1 while the database confirms commits before a standby has them.",
        ReplicationState.ASYNCHRONOUS);
    show(
        "justonce_replication_waiting",
        "1 while commits wait for a synchronous standby that is not there.",
        ReplicationState.WAITING_FOR_STANDBY);
    look();
    jobs.every(PERIOD, "Check of the database's standbys", this::look);
  }

  private void show(String name, String description, ReplicationState shown) {
    figures.show(
        name,
        description,
        () -> state == ReplicationState.UNKNOWN ? Double.NaN : (state == shown ? 1 : 0));
  }

  /**
   * The health of the database. It is down while commits wait, since no order can succeed then.
   *
   * @param isReachable whether the database responds now
   */
  public HealthCheckResponse health(boolean isReachable) {
    ReplicationState now = state;
    HealthCheckResponseBuilder response =
        HealthCheckResponse.named("database").withData("replication", now.wireName());
    if (now == ReplicationState.ASYNCHRONOUS) {
      response.withData("degraded", true);
    }
    return response.status(isReachable && now != ReplicationState.WAITING_FOR_STANDBY).build();
  }

  private void look() {
    try {
      state = probe.read();
    } catch (RuntimeException e) {
      LOG.trace("Cannot read how the database replicates", e);
      state = ReplicationProbe.stateAfter(e);
    }
    if (state != logged && state != ReplicationState.UNKNOWN) {
      logged = state;
      switch (logged) {
        case ASYNCHRONOUS ->
            LOG.warn(
                "The database's standbys are asynchronous: a failover can lose confirmed orders and payments. Set synchronous_standby_names, and leave synchronous_commit on");
        case WAITING_FOR_STANDBY ->
            LOG.warn(
                "The database confirms no commit: it waits for a synchronous standby. Start a standby, or correct synchronous_standby_names");
        default -> LOG.info("Replication of the database: " + logged.wireName());
      }
    }
  }
}
