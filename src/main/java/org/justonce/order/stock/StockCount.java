package org.justonce.order.stock;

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
import org.justonce.platform.PeriodicWork;

/**
 * Counts the products that nobody has counted: those of an earlier release, and those that somebody
 * has inserted by SQL.
 */
@Singleton
@Startup
@DependsOn("PeriodicWork")
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionManagement(TransactionManagementType.BEAN)
public class StockCount {

  private static final Duration INTERVAL = Duration.ofSeconds(10);

  @EJB private PeriodicWork work;
  @Inject private StockLevelQueries levels;

  @PostConstruct
  void begin() {
    work.every(INTERVAL, "Counting of products", this::count);
  }

  private void count() {
    levels.uncounted().forEach(levels::open);
  }
}
