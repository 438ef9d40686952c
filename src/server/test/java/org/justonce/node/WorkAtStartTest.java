package org.justonce.node;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.ejb.EJBException;
import jakarta.persistence.PersistenceException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.fixture.LoggedLines;
import org.justonce.platform.Database;

/** Tests the log messages of database work that is retried during startup. */
@Tag("landing")
class WorkAtStartTest {

  @Test
  void eachDistinctFailureIsLoggedOnceWithItsRealCause() {
    SQLException denied = new SQLException("permission denied for table api_key", "42501");
    Queue<SQLException> failures =
        new ArrayDeque<>(List.of(new SQLException("connection lost", "08006"), denied, denied));

    try (LoggedLines log = new LoggedLines(WorkAtStart.class)) {
      new WorkAtStart(new Database(), Duration.ofMinutes(1))
          .complete(
              "Adding a key",
              deadline -> {
                if (!failures.isEmpty()) {
                  throw new EJBException(
                      "rolled back", new PersistenceException(failures.remove()));
                }
              });

      assertThat(log.messages())
          .satisfiesExactly(
              line -> assertThat(line).contains("connection lost"),
              line -> assertThat(line).contains("permission denied").doesNotContain("unavailable"));
    }
  }
}
