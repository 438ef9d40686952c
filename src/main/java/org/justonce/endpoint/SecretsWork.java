package org.justonce.endpoint;

import jakarta.annotation.PostConstruct;
import jakarta.ejb.DependsOn;
import jakarta.ejb.EJB;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.justonce.platform.Log;
import org.justonce.platform.PeriodicWork;
import org.justonce.platform.WorkAtStart;

/**
 * Keeps the secrets of endpoints under the first configured key. A node that lacks a key that is in
 * use does not start.
 */
@Singleton
@Startup
@DependsOn("PeriodicWork")
@TransactionManagement(TransactionManagementType.BEAN)
public class SecretsWork {
  private static final Log LOG = Log.of(SecretsWork.class);

  @EJB private PeriodicWork work;
  @Inject private WorkAtStart start;
  @Inject private Upkeep upkeep;

  @Inject
  @ConfigProperty(name = SecretKeys.SETTING)
  private Optional<String> keys;

  @PostConstruct
  void begin() {
    SecretKeys.use(keys.orElse(SecretKeys.PLAIN));
    start.complete("Checking the keys of stored secrets", deadline -> upkeep.toReseal());
    work.every(Duration.ofSeconds(10), "Encryption of stored secrets", this::reseal);
  }

  private void reseal() {
    List<String> stale = upkeep.toReseal();
    stale.forEach(upkeep::reseal);
    if (!stale.isEmpty()) {
      LOG.info(
          "Stored the secrets of "
              + stale.size()
              + " webhook endpoints under the first of "
              + SecretKeys.SETTING);
    }
  }
}
