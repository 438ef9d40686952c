package org.justonce.order.job;

import jakarta.annotation.PostConstruct;
import jakarta.ejb.ConcurrencyManagement;
import jakarta.ejb.ConcurrencyManagementType;
import jakarta.ejb.DependsOn;
import jakarta.ejb.EJB;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import org.justonce.application.Configured;
import org.justonce.platform.MeasuredPurge;
import org.justonce.platform.PeriodicWork;
import org.justonce.platform.PurgeRule;
import org.justonce.setting.Setting;

/** Deletes what happened to orders long ago, on every node. Orders and payments stay. */
@Singleton
@Startup
@DependsOn("PeriodicWork")
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionManagement(TransactionManagementType.BEAN)
public class HistoryPurge {

  private static final int BATCH = 1000;
  private static final Duration PAUSE = Duration.ofMillis(20);

  @EJB private PeriodicWork work;

  @Inject private MeasuredPurge purge;

  @Inject
  @Configured(Setting.HISTORY_RETENTION)
  private Duration retention;

  @Inject
  @Configured(Setting.HISTORY_PURGE_INTERVAL)
  private Duration interval;

  @PostConstruct
  void begin() {
    PurgeRule old =
        new PurgeRule(
            "order_history", List.of("order_id", "id"), "occurred_at", retention, "1 = 1");
    PurgeRule oldNotes =
        new PurgeRule("order_note", List.of("order_id", "id"), "occurred_at", retention, "1 = 1");
    work.every(
        interval,
        "Purge of old order history",
        () -> {
          purge.run(old, BATCH, PAUSE);
          purge.run(oldNotes, BATCH, PAUSE);
        });
  }
}
