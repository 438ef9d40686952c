package org.justonce.application;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.transaction.Transactional;
import org.justonce.application.job.JobSchedule;
import org.justonce.platform.MixedResources;

/** Makes {@link MixedResources} warn at the start if it cannot read this server's transactions. */
@ApplicationScoped
class ServerCheck {

  @Transactional
  public void atStart(@Observes JobSchedule jobs) {
    MixedResources.count();
  }
}
