package org.justonce.gateway;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.ejb.DependsOn;
import jakarta.ejb.EJB;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.inject.Inject;
import java.time.Duration;
import org.justonce.platform.PeriodicWork;

/** Starts and stops the gateway. A wrong setting keeps the application from starting. */
@Singleton
@Startup
@DependsOn("PeriodicWork")
@TransactionManagement(TransactionManagementType.BEAN)
public class GatewayLife {

  /** A third of the shortest lease. */
  private static final Duration RENEWAL = Duration.ofSeconds(1);

  @EJB private PeriodicWork work;
  @Resource private ManagedThreadFactory threads;
  @Inject private Gateway gateway;

  @PostConstruct
  void start() {
    if (gateway.open(threads)) {
      work.every(RENEWAL, "Lease renewal of the gateway", gateway.keys()::keep);
      work.every(Duration.ofSeconds(5), "Check of the gateway's store", gateway::checkStore);
    }
  }

  @PreDestroy
  void stop() {
    gateway.close();
  }
}
