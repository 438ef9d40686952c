package org.justonce.security;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import java.util.List;
import java.util.stream.Stream;
import org.justonce.platform.CallerTenant;
import org.justonce.platform.Database;

/** Under which scopes the clients of the API keep their idempotency keys. */
@ApplicationScoped
public class KeyScopes {

  @PersistenceContext(unitName = "justonce")
  private EntityManager entityManager;

  @Inject private Database database;
  @Inject private SingleSignOn singleSignOn;

  /**
   * Those of all clients that there are or were: tenants, and operators without one.
   *
   * <p>Transaction: required.
   *
   * @throws jakarta.persistence.PersistenceException 503, when the database fails
   */
  @Transactional
  public List<String> all() {
    database.connect();
    Stream<String> ofKeys =
        entityManager
            .createQuery("SELECT DISTINCT k.tenant, k.client FROM ApiKey k", Object[].class)
            .getResultStream()
            .map(row -> row[0] == null ? CallerTenant.scopeOf((String) row[1]) : (String) row[0]);
    return Stream.concat(ofKeys, singleSignOn.tenants().stream()).distinct().toList();
  }
}
