package org.justonce.it.orders;

import org.justonce.fixture.Rows;

/**
 * A trigger that holds the second claim of an idempotency key inside PostgreSQL, before it has the
 * key. It uses sequences, because they are seen across transactions and survive a rollback.
 */
record SecondClaimPause(Rows rows) implements AutoCloseable {

  static SecondClaimPause forKey(Rows rows, String key) {
    rows.run(
        """
        CREATE SEQUENCE paused_claims;
        CREATE SEQUENCE resumed_claims;
        CREATE FUNCTION pause_second_claim() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER AS $$
        BEGIN
          IF nextval('paused_claims') = 2 THEN
            WHILE NOT (SELECT is_called FROM resumed_claims) AND clock_timestamp() < now() + interval '1 minute' LOOP
              PERFORM pg_sleep(0.01);
            END LOOP;
          END IF;
          RETURN NEW;
        END $$;
        CREATE TRIGGER pause_second_claim BEFORE INSERT ON idempotency_record FOR EACH ROW
        WHEN (NEW.idempotency_key = '%s') EXECUTE FUNCTION pause_second_claim()"""
            .formatted(key));
    return new SecondClaimPause(rows);
  }

  boolean isReached() {
    return rows.count("SELECT last_value FROM paused_claims") >= 2;
  }

  void resume() {
    rows.run("SELECT nextval('resumed_claims')");
  }

  @Override
  public void close() {
    resume();
    rows.run("DROP FUNCTION pause_second_claim CASCADE");
    rows.run("DROP SEQUENCE paused_claims, resumed_claims");
  }
}
