package org.justonce.messaging.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.persistence.EntityManager;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.justonce.fixture.OnDerby;
import org.justonce.fixture.TestDatabase;

@OnDerby
class OutboxClaimsDerbyTest extends OutboxClaimsContract {

  /** Else the further behind relays are, the slower they become. */
  @Test
  void aClaimReadsTheBacklogInIndexOrderWithoutSortingIt(TestDatabase database) {
    OutboxRows outbox = new OutboxRows(database);
    for (int order = 1000; order < 2000; order++) {
      outbox.append("e" + order, "stream-" + order, 1);
    }
    claimExplained(database, "SORTS", 20);
    assertThat(database.number("SELECT MAX(no_input_rows) FROM sorts.sysxplain_sort_props"))
        .isZero();
    assertThat(
            database.number(
                "SELECT MAX(returned_rows) FROM sorts.sysxplain_resultsets WHERE parent_rs_id IS NULL"))
        .isEqualTo(20);
  }

  @Test
  void aClaimReadsNoMoreEventsOfALongStreamThanItTakes(TestDatabase database) {
    OutboxRows outbox = new OutboxRows(database);
    for (int sequence = 1; sequence <= 1000; sequence++) {
      outbox.append("l%04d".formatted(sequence), "long", sequence);
    }
    claimExplained(database, "LONGS", 20);
    assertThat(database.number("SELECT MAX(no_input_rows) FROM longs.sysxplain_sort_props"))
        .isZero();
    assertThat(
            database.number(
                "SELECT MAX(returned_rows) FROM longs.sysxplain_resultsets WHERE parent_rs_id IS NULL"))
        .isEqualTo(20);
  }

  /** Else each look is compiled, which takes longer than the look. */
  @Test
  void whereALookBeginsAndEndsIsNotWrittenIntoItsStatements(TestDatabase database) {
    OutboxRows outbox = new OutboxRows(database);
    outbox.append("e1", "a", 1);
    claimExplained(database, "TEXTS", 1);
    assertThat(
            database.number(
                """
                SELECT COUNT(*) FROM texts.sysxplain_statements
                WHERE stmt_text LIKE 'SELECT %FROM outbox %ORDER BY%'"""))
        .isEqualTo(2);
    assertThat(
            database.number(
                """
                SELECT COUNT(*) FROM texts.sysxplain_statements
                WHERE stmt_text LIKE '%''e%'"""))
        .isZero();
  }

  /** Lets Derby tell in tables of a schema what a claim has sent, and how it was executed. */
  private static void claimExplained(TestDatabase database, String schema, int events) {
    database.run(
        em -> {
          List.of("SYSCS_SET_RUNTIMESTATISTICS(1)", "SYSCS_SET_XPLAIN_SCHEMA('" + schema + "')")
              .forEach(procedure -> call(em, procedure));
          assertThat(
                  new OutboxClaims(em)
                      .claim("me", Duration.ofMinutes(10), OutboxClaims.START, events)
                      .seen())
              .isEqualTo(events);
          List.of("SYSCS_SET_XPLAIN_SCHEMA('')", "SYSCS_SET_RUNTIMESTATISTICS(0)")
              .forEach(procedure -> call(em, procedure));
        });
  }

  private static void call(EntityManager entityManager, String procedure) {
    entityManager.createNativeQuery("CALL SYSCS_UTIL." + procedure).executeUpdate();
  }
}
