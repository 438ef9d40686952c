package org.justonce.admin;

import jakarta.annotation.PostConstruct;
import jakarta.ejb.DependsOn;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.inject.Inject;
import java.util.Optional;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.justonce.node.WorkAtStart;
import org.justonce.platform.Log;
import org.justonce.security.ApiKeyText;

/**
 * Lets the first operator in: where no operator has a key that lasts, the one of a setting becomes
 * one. A setting that cannot be honoured keeps the application from starting; the message names it
 * and not its value.
 */
@Singleton
@Startup
@DependsOn({"SchemaMigration", "ClockWatch"})
@TransactionManagement(TransactionManagementType.BEAN)
public class OperatorBootstrap {

  private static final Log LOG = Log.of(OperatorBootstrap.class);
  private static final String SETTING = "justonce.bootstrap.ops-key";

  @Inject private AuditedApiKeys keys;
  @Inject private WorkAtStart start;

  @Inject
  @ConfigProperty(name = SETTING)
  private Optional<String> setting;

  @PostConstruct
  void begin() {
    setting
        .map(OperatorBootstrap::usable)
        .ifPresent(
            text -> start.complete("Creating the first operator key", deadline -> bootstrap(text)));
  }

  /**
   * The key of the setting.
   *
   * @throws IllegalArgumentException when it cannot be one
   */
  static String usable(String setting) {
    String text = setting.strip();
    if (!ApiKeyText.isUsable(text)) {
      throw new IllegalArgumentException(
          SETTING
              + " must have 32 to 255 characters: letters, digits and . _ ~ + / -, with = only at"
              + " the end");
    }
    return text;
  }

  private void bootstrap(String text) {
    try {
      boolean added = keys.bootstrap(text, SETTING).isPresent();
      LOG.info(
          added
              ? "Created the first operator key from " + SETTING
              : SETTING + " ignored: an operator key already exists");
    } catch (IllegalStateException e) {
      throw new IllegalArgumentException(SETTING + " cannot be used: " + e.getMessage(), e);
    }
  }
}
