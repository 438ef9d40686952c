package org.justonce.recovery;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.persistence.PersistenceException;
import java.sql.SQLException;
import java.time.Duration;
import javax.sql.DataSource;
import org.justonce.metrics.Figures;
import org.justonce.node.Configured;
import org.justonce.node.job.JobSchedule;
import org.justonce.setting.Setting;

/** Checks periodically for recoveries: database restores or failovers that may lose commits. */
@ApplicationScoped
public class RecoveryMonitor {
  private static final Duration INTERVAL = Duration.ofSeconds(5);

  @Inject private Figures gauges;

  @Resource(name = "jdbc/justonce")
  private DataSource dataSource;

  @Inject
  @Configured(Setting.ORDER_RECOVERY_HOLD)
  private Duration expirySuspension;

  private RecoveryDetector detector;
  private volatile int uncheckedCount;

  @PostConstruct
  void createDetector() {
    detector = new RecoveryDetector(dataSource, expirySuspension);
  }

  void schedule(@Observes JobSchedule jobs) {
    gauges.show(
        "justonce_recoveries_open",
        "Restores and failovers that may have lost commits, and that no operator has checked.",
        () -> uncheckedCount);
    jobs.every(INTERVAL, "Heartbeat in the database", () -> check(true));
  }

  /**
   * Records a recovery that has happened since the last heartbeat. Call it before an action that
   * would be wrong after a lost commit, such as expiring an order.
   *
   * <p>Transaction: the caller must have none.
   *
   * @throws PersistenceException when the database fails
   */
  public void checkNow() {
    check(false);
  }

  /** The number of recoveries that await an operator, as of a few seconds ago. */
  public int uncheckedCount() {
    return uncheckedCount;
  }

  /** Whether the database hides the facts by which a restore of its files is detected. */
  public boolean isDetectionLimited() {
    return detector.isLimited();
  }

  private void check(boolean renewHeartbeat) {
    try {
      uncheckedCount = detector.check(renewHeartbeat);
    } catch (SQLException e) {
      throw new PersistenceException("Cannot read or renew the heartbeat", e);
    }
  }
}
