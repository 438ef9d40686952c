package org.justonce.admin;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.justonce.dialect.SqlQuery;
import org.justonce.platform.Database;
import org.justonce.security.ApiClient;
import org.justonce.security.AuditAction;
import org.justonce.security.AuditTrail;
import org.justonce.security.AuditedMoney;
import org.justonce.security.CurrentCaller;
import org.justonce.sql.ListQuery;

/** What operators have done: who, when, what, to what, and why. Rows are only ever added. */
@ApplicationScoped
public class AuditLog implements AuditTrail {

  @PersistenceContext(unitName = "justonce")
  private EntityManager entityManager;

  @Inject private Database database;

  /** For the container. */
  public AuditLog() {}

  AuditLog(EntityManager entityManager, Database database) {
    this.entityManager = entityManager;
    this.database = database;
  }

  /**
   * Notes a deed, with the deed: it is not done if it cannot be noted.
   *
   * <p>Transaction: mandatory, the one of the deed.
   *
   * @param actor the operator's name, 1 to 64 characters
   * @param target what it was done to; what is longer than 512 characters is cut, and control
   *     characters become blanks; null when the action says it
   * @param reason in the operator's words, up to 1024 characters; null when none was asked for
   */
  @Transactional(Transactional.TxType.MANDATORY)
  void record(String actor, AuditAction action, String target, String reason) {
    entityManager.persist(
        new AuditEntry(actor, CurrentCaller.find().orElse(null), action, target, reason));
  }

  /**
   * Notes a deed in another system before it is tried, since no transaction holds both: what was
   * done is always noted; what is noted may have come to nothing.
   *
   * <p>Transaction: a new one. Parameters as of {@link #record}.
   */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  void recordAhead(String actor, AuditAction action, String target, String reason) {
    entityManager.persist(
        new AuditEntry(actor, CurrentCaller.find().orElse(null), action, target, reason));
  }

  /**
   * A page of deeds, the newest first.
   *
   * <p>Transaction: required.
   *
   * @param target whose deeds; null for all
   * @param after the id of the last deed of the page before; null for the first page
   * @param limit at least 1
   */
  @Transactional
  public List<AuditEntry> page(String target, String after, int limit) {
    database.connect();
    return new ListQuery("SELECT e FROM AuditEntry e")
        .and("e.target = ?", target)
        .orderBy("e.id DESC")
        .after(after)
        .entities(entityManager, AuditEntry.class, limit);
  }

  @Override
  @Transactional
  public <T> T runAndRecord(
      AuditAction action, String target, String reason, Supplier<T> work, Predicate<T> hasChanged) {
    T result = work.get();
    if (hasChanged.test(result)) {
      record(action, target, reason);
    }
    return result;
  }

  @Override
  @Transactional
  public void record(AuditAction action, String target, String reason) {
    CurrentCaller.find()
        .filter(ApiClient::isOperator)
        .ifPresent(caller -> record(caller.name(), action, target, reason));
  }

  @Override
  @Transactional
  public void recordMoneyDecision(
      String actor, AuditAction action, String target, String reason, AuditedMoney money) {
    SqlQuery<Optional<String>> reference =
        new SqlQuery<>(
            "SELECT reference FROM customer_order WHERE id = ?" + database.withoutWaiting(),
            row -> Optional.ofNullable(row.getString(1)));
    AuditEntry entry =
        new AuditEntry(actor, CurrentCaller.find().orElse(null), action, target, reason);
    entry.isAbout(
        money,
        Optional.ofNullable(money.orderId())
            .flatMap(order -> database.read(reference, order).get(0))
            .orElse(null));
    entityManager.persist(entry);
  }

  @Override
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  public void recordSession(AuditAction action, ApiClient client, String address, String reason) {
    database.connect();
    entityManager.persist(
        new AuditEntry(
            client == null ? "(unknown)" : client.name(), client, action, address, reason));
  }
}
