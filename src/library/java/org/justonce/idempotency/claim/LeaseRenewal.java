package org.justonce.idempotency.claim;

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

/** Keeps this node's leases alive while their operations run. */
@ApplicationScoped
@Singleton
@Startup
@DependsOn("PeriodicWork")
@TransactionManagement(TransactionManagementType.BEAN)
public class LeaseRenewal {

  /** A third of the shortest lease, and how soon a node hears that a key was taken from it. */
  private static final Duration PERIOD = Duration.ofSeconds(1);

  @Inject private PeriodicWork periodicWork;

  @Inject private Leases leases;

  @PostConstruct
  void start() {
    periodicWork.every(PERIOD, "Lease renewal", leases::renew);
  }
}
