package org.justonce.idempotency.administration;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceException;
import jakarta.transaction.Transactional;
import org.justonce.dialect.SqlQuery;
import org.justonce.idempotency.FailFastMode;
import org.justonce.idempotency.FailFastSetting;
import org.justonce.platform.Database;
import org.justonce.sql.StoredInstant;

/** The setting in the database of the records. */
@ApplicationScoped
public class JpaFailFastSettings implements FailFastSettings {

  private static final SqlQuery<FailFastSetting> SETTING =
      new SqlQuery<>(
          "SELECT mode, reason, changed_by, changed_at FROM fail_fast_switch WHERE id = ?",
          row ->
              new FailFastSetting(
                  FailFastMode.valueOf(row.getString(1)),
                  row.getString(2),
                  row.getString(3),
                  StoredInstant.of(row.getTimestamp(4))));

  @Inject private Database database;

  /** For the container. */
  JpaFailFastSettings() {}

  /** On the given entity manager. */
  public JpaFailFastSettings(EntityManager entityManager) {
    this.database = new Database(entityManager);
  }

  @Override
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  public FailFastSetting read() {
    return database.read(SETTING, FailFastSetting.ID).stream()
        .findFirst()
        .orElseThrow(() -> new PersistenceException("the row of the fail-fast switch is missing"));
  }

  @Override
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  public void proveWritable() {
    requireRow(
        database.execute(
            "UPDATE fail_fast_switch SET proved_at = %s WHERE id = ?".formatted(database.now()),
            FailFastSetting.ID));
  }

  @Override
  @Transactional
  public void change(FailFastMode mode, String reason, String changedBy) {
    requireRow(
        database.execute(
            """
            UPDATE fail_fast_switch
            SET mode = ?, reason = ?, changed_by = ?, changed_at = %s WHERE id = ?"""
                .formatted(database.now()),
            mode.name(),
            reason,
            changedBy,
            FailFastSetting.ID));
  }

  private static void requireRow(int changed) {
    if (changed != 1) {
      throw new PersistenceException("the row of the fail-fast switch is missing");
    }
  }
}
