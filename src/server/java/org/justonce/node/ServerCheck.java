package org.justonce.node;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.transaction.Transactional;
import org.justonce.commitwatch.MixedResources;
import org.justonce.node.job.JobSchedule;

/** Makes {@link MixedResources} warn at the start if it cannot read this server's transactions. */
@ApplicationScoped
class ServerCheck {

  @Transactional
  public void atStart(@Observes JobSchedule jobs) {
    MixedResources.count();
  }
}
