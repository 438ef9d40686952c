package org.justonce.idempotency.claim;

import jakarta.annotation.PostConstruct;
import jakarta.ejb.ConcurrencyManagement;
import jakarta.ejb.ConcurrencyManagementType;
import jakarta.ejb.DependsOn;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.justonce.background.MeasuredPurge;
import org.justonce.background.PeriodicWork;
import org.justonce.dialect.PurgeRule;

/**
 * Deletes expired records and tombstones, on every node. Nothing depends on it: an expired record
 * is no record.
 */
@ApplicationScoped
@Singleton
@Startup
@DependsOn("PeriodicWork")
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionManagement(TransactionManagementType.BEAN)
public class RecordPurge {

  /** A key that is held under a live lease is not over, however long its operation lasts. */
  static final PurgeRule EXPIRED =
      new PurgeRule(
          "idempotency_record",
          List.of("tenant", "idempotency_key"),
          "expires_at",
          Duration.ZERO,
          "lease_until IS NULL OR lease_until <= :now");

  @Inject private PeriodicWork work;

  @Inject private MeasuredPurge purge;
  @Inject private Tombstones tombstones;

  @Inject
  @ConfigProperty(name = "justonce.idempotency.purge-interval", defaultValue = "PT1M")
  private Duration interval;

  @Inject
  @ConfigProperty(name = "justonce.idempotency.purge-batch", defaultValue = "1000")
  private int batch;

  @Inject
  @ConfigProperty(name = "justonce.idempotency.purge-pause", defaultValue = "PT0.02S")
  private Duration pause;

  @PostConstruct
  void begin() {
    work.every(interval, "Purge of expired keys", () -> purge.run(EXPIRED, batch, pause));
    if (tombstones.lifetime().isPresent()) {
      work.every(
          interval, "Purge of tombstones", () -> purge.run(Tombstones.EXPIRED, batch, pause));
    }
  }
}
