package org.justonce.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.aggregator.ArgumentsAccessor;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests how the heartbeat row reveals a database restore or failover. The stored row always has the
 * counter ("beat") 100, PostgreSQL timeline 1, and "a" as the id of the database copy.
 */
class HeartbeatTest {
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # what happened                            | sync  | minutes | own beat | copy | timeline | crashed | standby | cause
          nothing                                    | false | 0       | 100      | a    | 1        | false   | false   |
          another node has beaten since              | false | 0       | 99       | a    | 1        | false   | false   |
          all was stopped for a night                | false | 600     | 0        | a    | 1        | false   | false   |
          a crash, and a quick start of all          | false | 2       | 0        | a    | 1        | true    | false   |
          a long crash beside a running node         | false | 600     | 100      | a    | 1        | true    | false   |
          a snapshot of the files                    | false | 600     | 0        | a    | 1        | true    | false   | RESTORE
          a snapshot beside a running node           | true  | 1       | 112      | a    | 1        | true    | false   | RESTORE
          a dump                                     | true  | 0       | 0        | b    | 1        | false   | false   | RESTORE
          a point in time                            | true  | 1       | 0        | a    | 2        | true    | false   | RESTORE
          a synchronous failover                     | true  | 1       | 100      | a    | 2        | true    | true    |
          two of them, and a restart of the server   | true  | 60      | 100      | a    | 3        | true    | false   |
          one of them while this node starts         | true  | 1       | 0        | a    | 2        | true    | true    |
          a standby that was behind all the same     | true  | 1       | 101      | a    | 2        | true    | true    | FAILOVER
          a delayed standby while all nodes are down | true  | 60      | 0        | a    | 2        | true    | true    | FAILOVER
          a point in time, then a failover           | true  | 1       | 0        | a    | 3        | true    | true    | FAILOVER
          an asynchronous failover                   | false | 0       | 100      | a    | 2        | true    | true    | FAILOVER
          """)
  void aRecoveryIsDetectedOnlyIfCommitsMayBeLost(ArgumentsAccessor row) {
    Heartbeat storedHeartbeat =
        new Heartbeat(
            100,
            Instant.EPOCH,
            Duration.ofMinutes(row.getLong(2)),
            new ServerIdentity("a", 1, "first", row.getBoolean(1), false, false));
    ServerIdentity currentServer =
        new ServerIdentity(
            row.getString(4),
            row.getLong(5),
            row.getBoolean(6) ? "second" : "first",
            false,
            row.getBoolean(7),
            false);
    assertThat(
            storedHeartbeat
                .detectLoss(currentServer, row.getLong(3))
                .map(Recovery.Cause::name)
                .orElse(null))
        .isEqualTo(row.getString(8));
  }

  /** The last heartbeat is of second 500, on a server whose files are intact since second 100. */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # what happened                                    | sync  | timeline | intact since | replayed commits | cause
          the primary is started again                       | true  | 2        | 100.5        | false            |
          a single member is started again                   | false | 2        | 100.5        | false            |
          a standby took over while the members were stopped | true  | 3        | 200.5        | false            |
          the same with an asynchronous standby              | false | 3        | 200.5        | false            | RESTORE
          a base backup without commits in its WAL           | true  | 2        | 900.5        | false            | RESTORE
          a point in time, then a restart                    | true  | 3        | 900.5        | false            | RESTORE
          a point in time from a copy of stopped files       | true  | 2        | 100.5        | true             | RESTORE
          a point in time on a delayed standby               | true  | 2        | 200.5        | true             | RESTORE
          """)
  void aNewTimelineAfterANightIsARestartOnlyOnIntactFiles(ArgumentsAccessor row) {
    Heartbeat storedHeartbeat =
        new Heartbeat(
            100,
            Instant.ofEpochSecond(500),
            Duration.ofHours(10),
            new ServerIdentity("a", 1, "100.5", row.getBoolean(1), false, false));
    ServerIdentity currentServer =
        new ServerIdentity("a", row.getLong(2), row.getString(3), false, false, !row.getBoolean(4));
    assertThat(storedHeartbeat.detectLoss(currentServer, 0).map(Recovery.Cause::name).orElse(null))
        .isEqualTo(row.getString(5));
  }
}
