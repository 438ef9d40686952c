package org.justonce.security;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.persistence.PersistenceException;
import jakarta.transaction.Transactional;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.justonce.business.TenantScope;
import org.justonce.platform.Database;
import org.justonce.platform.Log;
import org.justonce.sql.Identifiers;
import org.justonce.sql.ListQuery;

/**
 * The API keys in the database, whose clock judges them. Unless they say otherwise, the methods
 * join the caller's transaction.
 */
@ApplicationScoped
class ApiKeys {

  private static final Log LOG = Log.of(ApiKeys.class);

  private final Set<String> warnedIds = ConcurrentHashMap.newKeySet();

  @PersistenceContext(unitName = "justonce")
  private EntityManager entityManager;

  @Inject private Database database;

  /** For the container. */
  ApiKeys() {}

  /** On the given entity manager. */
  ApiKeys(EntityManager entityManager) {
    this.entityManager = entityManager;
    this.database = new Database(entityManager);
  }

  /**
   * The client of a key, or null when the key is unknown, disabled, or over.
   *
   * <p>Transaction: a new one.
   *
   * @throws PersistenceException when the database fails
   */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  ApiClient client(String keyHash) {
    database.connect();
    return entityManager
        .createQuery(
            """
            SELECT k FROM ApiKey k WHERE k.keyHash = :hash AND k.disabledAt IS NULL
            AND (k.expiresAt IS NULL OR k.expiresAt > CURRENT_TIMESTAMP)""",
            ApiKey.class)
        .setParameter("hash", keyHash)
        .getResultStream()
        .findFirst()
        .map(this::clientOf)
        .orElse(null);
  }

  private ApiClient clientOf(ApiKey key) {
    if (key.hasOpsWithTenant() && warnedIds.add(key.id())) {
      LOG.warn(ApiKeyCheck.warningAbout(key.id(), key.view().client()));
    }
    return key.client();
  }

  /** The key with this id. */
  Optional<ApiKey> find(String id) {
    if (!Identifiers.isWellFormed(id)) {
      return Optional.empty();
    }
    database.connect();
    return Optional.ofNullable(entityManager.find(ApiKey.class, id));
  }

  /**
   * A keyset page of keys, newest first.
   *
   * @param client whose keys; null for all
   * @param tenant of whose clients; all includes those without
   * @param createdAt of the last key of the page before; null for the first page
   * @param id of the last key of the page before; null for the first page
   * @param limit at least 1
   */
  List<ApiKey> page(String client, TenantScope tenant, Instant createdAt, String id, int limit) {
    database.connect();
    return new ListQuery("SELECT k FROM ApiKey k")
        .and("k.client = ?", client)
        .and("k.tenant = ?", tenant.singleTenant())
        .orderBy("k.createdAt DESC", "k.id DESC")
        .after(id, last -> List.of(createdAt, last))
        .entities(entityManager, ApiKey.class, limit);
  }

  /**
   * Waits until nobody else is about to take a key away, and keeps others from it until the
   * transaction ends. What was read before may have changed.
   */
  void guard() {
    int changed =
        database.execute(
            "UPDATE api_key_guard SET changed_at = %s WHERE id = 1".formatted(database.now()));
    if (changed != 1) {
      throw new PersistenceException("the row that guards the API keys is missing");
    }
  }

  /** Whether an operator has a key that lasts, beside this one; null for any. To be guarded. */
  boolean hasLastingOperators(String except) {
    return entityManager
        .createQuery(
            """
            SELECT k FROM ApiKey k
            WHERE k.disabledAt IS NULL AND k.expiresAt IS NULL AND k.roles LIKE :role""",
            ApiKey.class)
        .setParameter("role", "%" + Roles.OPS + "%")
        .getResultStream()
        .anyMatch(key -> key.isLastingOperators() && !key.id().equals(except));
  }

  /**
   * Adds a key.
   *
   * @return empty when there is a key with this hash
   */
  Optional<ApiKey> add(NewApiKey wanted, String keyHash) {
    String id = Identifiers.next();
    Timestamp end = wanted.expiresAt() == null ? null : Timestamp.from(wanted.expiresAt());
    ApiClient maker = wanted.maker();
    boolean added =
        database.insertIfAbsent(
            """
            INSERT INTO api_key (id, key_hash, client, tenant, roles, expires_at, planned_end, created_by, holder, created_at)
            VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, %s)"""
                .formatted(database.now()),
            id,
            keyHash,
            wanted.client(),
            wanted.tenant(),
            String.join(",", wanted.roles()),
            end,
            end,
            maker == null ? null : maker.name(),
            maker == null || maker.isBootstrap() ? null : maker.person());
    return added ? find(id) : Optional.empty();
  }

  /** Disables a key that is not disabled yet. To be guarded. */
  void disable(ApiKey key) {
    change(key, "disabled_at = " + database.now());
  }

  /**
   * Lets a key stop by itself after the time, in whole seconds, unless it stops before. To be
   * guarded.
   */
  void expire(ApiKey key, Duration rest) {
    change(
        key,
        "planned_end = NULL, expires_at = CASE WHEN expires_at < %1$s THEN expires_at ELSE %1$s END"
            .formatted(database.nowPlus(rest)));
  }

  private void change(ApiKey key, String change) {
    database.execute("UPDATE api_key SET " + change + " WHERE id = ?", key.id());
    entityManager.refresh(key);
  }
}
