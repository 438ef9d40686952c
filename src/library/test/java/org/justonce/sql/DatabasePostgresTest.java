package org.justonce.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.justonce.fixture.OnPostgres;
import org.justonce.fixture.TestDatabase;
import org.justonce.platform.Database;

@OnPostgres
class DatabasePostgresTest {

  /** As behind a pooler, which takes no timeout with the login. */
  @Test
  void aClaimLeavesTheLockTimeoutThatASessionHasSetItself(TestDatabase database) {
    database.rollBack(
        em -> {
          em.createNativeQuery("SET lock_timeout = '7s'").executeUpdate();
          new Database(em)
              .claimByUpdate("UPDATE product SET available = 1 WHERE 1 = 0", Duration.ofMillis(1));
          assertThat(em.createNativeQuery("SHOW lock_timeout").getSingleResult()).isEqualTo("7s");
          return null;
        });
  }

  @Test
  void anInboxThatHasLostItsKeyTakesNothing(TestDatabase tables) {
    assertThatThrownBy(
            () ->
                tables.rollBack(
                    em -> {
                      new Database(em)
                          .execute("ALTER TABLE inbox DROP CONSTRAINT inbox_pk CASCADE");
                      return new Database(em)
                          .insertIfAbsent(
                              "INSERT INTO inbox (consumer, message_id, body_hash, received_at) VALUES ('a', 'b', 'c', now())");
                    }))
        .hasMessageContaining("no unique or exclusion constraint");
  }
}
