package org.justonce.messaging.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.persistence.EntityManager;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.justonce.fixture.OnPostgres;
import org.justonce.fixture.TestDatabase;
import org.justonce.messaging.WaitingEvent;
import org.justonce.platform.Database;

@OnPostgres
class OutboxClaimsPostgresTest extends SkipLockedOutboxClaimsContract {

  /** A connection keeps the plan of a statement that it has run some times. */
  @Test
  void aMarkReadsNoBacklogThoughTheTableWasSmallBefore(TestDatabase database) {
    database.useNewConnections();
    new OutboxRows(database).append("e1", "a", 1);
    database.execute("VACUUM FULL ANALYZE outbox");
    long read =
        database.rollBack(
            em -> {
              for (int often = 0; often < 20; often++) {
                new OutboxClaims(em).markSent(named("e1"));
              }
              new Database(em)
                  .execute(
                      """
                      INSERT INTO outbox (id, stream, sequence, type, payload, created_at)
                      SELECT 'w' || n, 'w' || n, 1, 'test', '', now()
                      FROM generate_series(1, 5000) n""");
              long before = rowsRead(em);
              new OutboxClaims(em).markSent(named("w7"));
              return rowsRead(em) - before;
            });
    assertThat(read).isBetween(1L, 10L);
  }

  private static long rowsRead(EntityManager em) {
    String query =
        "SELECT seq_tup_read + idx_tup_fetch FROM pg_stat_xact_user_tables WHERE relname = 'outbox'";
    return ((Number) em.createNativeQuery(query).getSingleResult()).longValue();
  }

  private static List<WaitingEvent> named(String id) {
    return List.of(new WaitingEvent(id, "a", 1, "test", "", null));
  }
}
