package org.justonce.recovery;

import java.sql.SQLException;
import java.time.Duration;
import javax.sql.DataSource;

/** Runs the detection of recoveries as a node does at its start, without a server. */
public final class StartingNode {
  private StartingNode() {}

  /** Records a recovery if there was one, and renews the heartbeat. */
  public static void renewHeartbeat(DataSource dataSource) {
    try {
      new RecoveryDetector(dataSource, Duration.ofHours(1)).check(true);
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }
}
