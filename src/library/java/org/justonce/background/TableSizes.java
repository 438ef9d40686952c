package org.justonce.background;

import jakarta.annotation.PostConstruct;
import jakarta.ejb.DependsOn;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.microprofile.metrics.Tag;
import org.justonce.metrics.Figures;
import org.justonce.platform.Database;

/**
 * Shows about how large the tables are that grow with the traffic, as the database believed some
 * time ago: {@code justonce_table_rows}; {@code NaN} where it cannot say.
 */
@ApplicationScoped
@Singleton
@Startup
@DependsOn("PeriodicWork")
@TransactionManagement(TransactionManagementType.BEAN)
public class TableSizes {

  private static final Duration INTERVAL = Duration.ofSeconds(30);
  private static final List<String> TABLES = List.of("idempotency_record", "inbox", "outbox");

  @Inject private PeriodicWork work;

  @Inject private Figures figures;
  @Inject private Database database;

  private final Map<String, Double> rows = new ConcurrentHashMap<>();

  @PostConstruct
  void show() {
    for (String table : TABLES) {
      figures.show(
          "justonce_table_rows",
          "Approximate number of rows in the table.",
          () -> rows.getOrDefault(table, Double.NaN),
          new Tag("table", table));
    }
    work.every(INTERVAL, "Estimate of table sizes", this::look);
  }

  private void look() {
    rows.clear();
    for (String table : TABLES) {
      OptionalLong estimated = database.estimatedRows(table);
      rows.put(table, estimated.isPresent() ? estimated.getAsLong() : Double.NaN);
    }
  }
}
