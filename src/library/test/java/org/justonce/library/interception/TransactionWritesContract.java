package org.justonce.library.interception;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.persistence.EntityManager;
import java.util.UUID;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.dialect.SqlQuery;
import org.justonce.fixture.Product;
import org.justonce.fixture.TestDatabase;
import org.justonce.platform.Database;

/** Tests which work in the transaction of a key counts as a write. */
abstract class TransactionWritesContract {

  private final String sku = UUID.randomUUID().toString();
  private TestDatabase database;

  @BeforeEach
  void createProduct(TestDatabase testDatabase) {
    database = testDatabase;
    database.run(entityManager -> entityManager.persist(new Product(sku, "EUR", 100, 1)));
  }

  /** Whether a read with a leased key cannot be told from a write. */
  boolean doubtsLeasedReads() {
    return false;
  }

  @Test
  void theClaimAndReadsAreNotWrites() {
    assertThat(hasWritten(false, _ -> {})).isFalse();
    assertThat(hasWritten(false, this::readAndLock)).isFalse();
    assertThat(hasWritten(true, this::readAndLock)).isEqualTo(doubtsLeasedReads());
  }

  @Test
  void aFlushedEntityIsAWrite() {
    assertThat(
            hasWritten(
                false,
                entityManager -> {
                  entityManager.persist(new Product(sku + "-2", "EUR", 100, 1));
                  entityManager.flush();
                  entityManager.clear();
                }))
        .isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "UPDATE product SET available = 0 WHERE sku = ?",
        "DELETE FROM product WHERE sku = ?"
      })
  void plainJdbcIsAWriteOfItsOwnTransactionOnly(String change) {
    Consumer<EntityManager> write =
        entityManager -> new Database(entityManager).execute(change, sku);

    assertThat(hasWritten(false, write)).isTrue();
    assertThat(hasWritten(true, write)).isTrue();
    assertThat(hasWritten(false, _ -> {})).isFalse();
  }

  @Test
  void theWriteOfAConcurrentTransactionDoesNotCount() {
    boolean hasWritten =
        database.rollBack(
            concurrent -> {
              new Database(concurrent).execute("DELETE FROM product WHERE sku = ?", sku);
              return hasWritten(false, _ -> {});
            });

    assertThat(hasWritten).isFalse();
  }

  private void readAndLock(EntityManager entityManager) {
    new Database(entityManager)
        .lock(new SqlQuery<>("SELECT available FROM product WHERE sku = ?", _ -> true), sku);
  }

  private boolean hasWritten(boolean leased, Consumer<EntityManager> operation) {
    return database.rollBack(
        entityManager -> {
          Database sql = new Database(entityManager);
          if (!leased) {
            sql.execute(
                """
                INSERT INTO idempotency_record
                  (tenant, idempotency_key, fingerprint, state, created_at, expires_at)
                VALUES ('acme', ?, 'v1:', 'PROCESSING', CURRENT_TIMESTAMP, CURRENT_TIMESTAMP)""",
                sku);
          }
          TransactionWrites writes = new TransactionWrites(sql, leased);
          operation.accept(entityManager);
          return writes.mayExist();
        });
  }
}
