package org.justonce.endpoint;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.justonce.node.WorkAtStart;
import org.justonce.node.job.JobSchedule;
import org.justonce.platform.Log;

/**
 * The job that re-encrypts the secrets of webhook endpoints with the first configured key. It also
 * keeps a node from starting if the node lacks a key that is in use.
 */
@ApplicationScoped
public class ReencryptionJob {
  private static final Log LOG = Log.of(ReencryptionJob.class);

  @Inject private WorkAtStart startupTasks;
  @Inject private EndpointMaintenance maintenance;

  @Inject
  @ConfigProperty(name = SecretCipher.SETTING)
  private Optional<String> keys;

  /** Runs before the other observers, because their jobs need the keys to read secrets. */
  void schedule(@Observes @Priority(0) JobSchedule jobs) {
    SecretCipher.configure(keys.orElse(SecretCipher.PLAIN));
    startupTasks.complete(
        "Checking the keys of stored secrets", deadline -> maintenance.findIdsToReencrypt());
    jobs.every(Duration.ofSeconds(10), "Encryption of stored secrets", this::reencrypt);
  }

  private void reencrypt() {
    List<String> staleIds = maintenance.findIdsToReencrypt();
    staleIds.forEach(maintenance::reencrypt);
    if (!staleIds.isEmpty()) {
      LOG.info(
          "Stored the secrets of %s webhook endpoints under the first of %s"
              .formatted(staleIds.size(), SecretCipher.SETTING));
    }
  }
}
