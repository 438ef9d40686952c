package org.justonce.idempotency.administration;

import jakarta.annotation.PostConstruct;
import jakarta.ejb.DependsOn;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import org.justonce.background.PeriodicWork;
import org.justonce.idempotency.FailFastSwitch;

/** Looks at the fail-fast switch from the start of the application, each second. */
@ApplicationScoped
@Singleton
@Startup
@DependsOn("PeriodicWork")
@TransactionManagement(TransactionManagementType.BEAN)
public class FailFastWatch {

  private static final Duration PERIOD = Duration.ofSeconds(1);

  @Inject private PeriodicWork periodicWork;

  @Inject private FailFastSwitch failFast;

  @PostConstruct
  void start() {
    failFast.look();
    periodicWork.every(PERIOD, "Check of the fail-fast switch", failFast::look);
  }
}
