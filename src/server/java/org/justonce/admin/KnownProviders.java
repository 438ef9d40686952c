package org.justonce.admin;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.microprofile.config.Config;
import org.justonce.platform.Database;

/** Lists the payment providers that are configured or that have stored payments. */
@ApplicationScoped
public class KnownProviders {

  private static final Pattern PROVIDER_PROPERTY =
      Pattern.compile("justonce\\.payment\\.providers\\.([a-z0-9-]{1,32})\\..+");

  private static final Pattern PROVIDER_VARIABLE =
      Pattern.compile(
          "JUSTONCE_PAYMENT_PROVIDERS_([A-Z0-9_]{1,32})_(?:URL|API_KEY|WEBHOOK_SECRETS)");

  private static final int MAX_STORED_NAMES = 50;

  @PersistenceContext(unitName = "justonce")
  private EntityManager entityManager;

  @Inject private Database database;
  @Inject private Config config;

  /** Returns the provider names in alphabetical order. Transaction: required. */
  @Transactional
  public List<String> names() {
    Set<String> names = configuredNames(config.getPropertyNames());
    database.connect();
    String lastName = nextStoredName("");
    for (int i = 0; i < MAX_STORED_NAMES && lastName != null; i++) {
      names.add(lastName);
      lastName = nextStoredName(lastName);
    }
    return new ArrayList<>(names);
  }

  /** Costs one index lookup per provider, however many payments the provider has. */
  private String nextStoredName(String after) {
    return entityManager
        .createQuery(
            "SELECT MIN(p.provider) FROM Payment p WHERE p.provider > :after", String.class)
        .setParameter("after", after)
        .getSingleResult();
  }

  private static Set<String> configuredNames(Iterable<String> settings) {
    Set<String> names = new TreeSet<>();
    for (String setting : settings) {
      Matcher property = PROVIDER_PROPERTY.matcher(setting);
      Matcher variable = PROVIDER_VARIABLE.matcher(setting);
      if (property.matches()) {
        names.add(property.group(1));
      } else if (variable.matches()) {
        names.add(variable.group(1).toLowerCase(Locale.ROOT).replace('_', '-'));
      }
    }
    return names;
  }
}
