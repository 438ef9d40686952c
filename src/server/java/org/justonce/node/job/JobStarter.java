package org.justonce.node.job;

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
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import org.justonce.background.PeriodicWork;

/**
 * Fires the {@link JobSchedule} at startup, after the singleton EJBs that its observers use. {@code
 * ejb-jar.xml} starts the schema migration and broker before {@link PeriodicWork}.
 */
@Singleton
@Startup
@DependsOn({"PeriodicWork", "PaymentProviders"})
@TransactionManagement(TransactionManagementType.BEAN)
public class JobStarter {

  @EJB private PeriodicWork scheduler;
  @Resource private ManagedThreadFactory threads;
  @Inject private Event<JobSchedule> event;

  private JobSchedule jobs;

  @PostConstruct
  void start() {
    jobs = new JobSchedule(scheduler, threads);
    try {
      event.fire(jobs);
    } catch (RuntimeException e) {
      // The container does not call @PreDestroy after a failed @PostConstruct.
      stop();
      throw e;
    }
  }

  @PreDestroy
  void stop() {
    jobs.stop();
  }
}
