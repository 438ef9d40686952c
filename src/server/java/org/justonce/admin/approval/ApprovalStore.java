package org.justonce.admin.approval;

import static org.justonce.text.SharedJson.JSON;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonArray;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.transaction.Transactional;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.justonce.business.TenantScope;
import org.justonce.dialect.SqlQuery;
import org.justonce.node.json.StoredJson;
import org.justonce.node.paging.TimeSlice;
import org.justonce.order.plan.MoneyAtRisk;
import org.justonce.order.plan.OrderEffect;
import org.justonce.platform.Database;
import org.justonce.refund.RefundKey;
import org.justonce.security.ApiClient;
import org.justonce.sql.Identifiers;
import org.justonce.sql.ListQuery;
import org.justonce.sql.StoredInstant;

/**
 * Stores approval requests. Reads do not wait for locks, because an approver keeps a request locked
 * while waiting for the lock on its order.
 */
@ApplicationScoped
@Transactional
public class ApprovalStore {
  private static final String SELECT =
      """
      SELECT id, kind, subject, order_id, tenant, amount_minor, currency, command, reason, requested_by, requester, requested_at,
        status, decided_by, decided_at, note, plan FROM approval LEFT JOIN approval_plan ON approval_id = id""";

  private Database database;

  /** For the container. */
  public ApprovalStore() {}

  @Inject
  ApprovalStore(Database database) {
    this.database = database;
  }

  /** Stores a new request with the status {@code WAITING}. */
  Approval add(
      PlanPreview preview,
      MoneyAtRisk amountAtRisk,
      List<PaymentBalance> payments,
      ApiClient operator) {
    MoneyRequest request = preview.request();
    String id = Identifiers.next();
    database.execute(
        """
        INSERT INTO approval (id, kind, subject, order_id, tenant, amount_minor, currency, command, reason, requested_by, requester, requested_at, status) VALUES ( ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, 'WAITING')""",
        id,
        request.kind().name(),
        request.targetId(),
        amountAtRisk.orderId(),
        amountAtRisk.tenant(),
        amountAtRisk.atRiskMinor(),
        amountAtRisk.currency(),
        request.details().toString(),
        request.reason(),
        operator.name(),
        operator.person(),
        Timestamp.from(StoredInstant.now()));
    // The key is kept here, because a node of 1.3.0 rejects unknown fields in the command.
    JsonObjectBuilder plan =
        JSON.createObjectBuilder()
            .add("effects", OrderEffect.json(amountAtRisk.effects()))
            .add(
                "payments",
                JSON.createArrayBuilder(payments.stream().map(PaymentBalance::json).toList()))
            .add("movedMinor", preview.amountMinor())
            .add("remainderMinor", preview.remainderMinor());
    if (request.key() != null) {
      plan.add("keyScope", request.key().scope()).add("key", request.key().value());
    }
    database.execute(
        "INSERT INTO approval_plan (approval_id, plan) VALUES (?, ?)", id, plan.build().toString());
    return find(id).orElseThrow();
  }

  /** Returns the waiting requests for the order, payment or refund with this id. */
  public List<Approval> findWaiting(String targetId) {
    return read("subject = ? AND status = 'WAITING' ORDER BY id", targetId);
  }

  /** Returns the request, in any status, that has this request's key and target. */
  Optional<Approval> findByKeyOf(MoneyRequest request) {
    return request.key() == null
        ? Optional.empty()
        : read("subject = ? ORDER BY id", request.targetId()).stream()
            .filter(approval -> request.key().equals(approval.request().key()))
            .findFirst();
  }

  /** Returns the newest waiting requests from before this time. */
  List<Approval> findWaitingBefore(Instant before, int limit) {
    return read(
        "status = 'WAITING' AND requested_at < ? ORDER BY requested_at DESC FETCH FIRST "
            + limit
            + " ROWS ONLY",
        Timestamp.from(before));
  }

  /** Returns all requests that concern an order's money, oldest first. */
  public List<Approval> findByOrder(String orderId) {
    return read("order_id = ? ORDER BY id", orderId);
  }

  public Optional<Approval> find(String id) {
    return Identifiers.isWellFormed(id)
        ? read("id = ?", id).stream().findFirst()
        : Optional.empty();
  }

  /** Locks the request until the transaction ends, waiting for any concurrent lock holder. */
  Optional<Approval> lock(String id) {
    // For an indexed column, Derby scans the index of the status, and misses a row that moves in
    // it.
    SqlQuery<Boolean> row = new SqlQuery<>("SELECT reason FROM approval WHERE id = ?", any -> true);
    return Identifiers.isWellFormed(id) && !database.lock(row, id).isEmpty()
        ? find(id)
        : Optional.empty();
  }

  Approval recordDecision(String id, Approval.Status status, String actor, String note) {
    database.execute(
        "UPDATE approval SET status = ?, decided_by = ?, decided_at = ?, note = ? WHERE id = ?",
        status.name(),
        actor,
        Timestamp.from(StoredInstant.now()),
        note,
        id);
    return find(id).orElseThrow();
  }

  /** Returns a page of requests. A null status matches all requests. */
  public List<Approval> page(
      TenantScope tenant, Approval.Status status, TimeSlice slice, int limit) {
    ListQuery query =
        new ListQuery(SELECT).and("tenant = ?", tenant.singleTenant()).and("status = ?", status);
    return slice
        .applyTo(query, "requested_at", "id")
        .rows(database, ApprovalStore::approval, limit);
  }

  private List<Approval> read(String condition, Object... values) {
    return database.readWithoutWaiting(
        SELECT + " WHERE " + condition, ApprovalStore::approval, values);
  }

  private static Approval approval(ResultSet row) throws SQLException {
    String storedPlan = row.getString("plan");
    JsonObject plan = StoredJson.parseObject(storedPlan == null ? "{\"effects\":[]}" : storedPlan);
    return new Approval(
        row.getString("id"),
        new MoneyRequest(
            // Release 1.3.0 stored some kinds with a "+" at the end.
            MoneyRequest.Kind.valueOf(row.getString("kind").replace("+", "")),
            row.getString("subject"),
            StoredJson.parseObject(row.getString("command")),
            row.getString("reason"),
            plan.containsKey("key")
                ? new RefundKey(plan.getString("keyScope"), plan.getString("key"))
                : null),
        new Approval.Stake(
            row.getString("order_id"),
            row.getString("tenant"),
            row.getLong("amount_minor"),
            row.getString("currency"),
            plan.get("movedMinor") instanceof JsonNumber moved
                ? moved.longValue()
                : row.getLong("amount_minor"),
            plan.get("remainderMinor") instanceof JsonNumber remainder ? remainder.longValue() : 0),
        plan.getJsonArray("effects").getValuesAs(OrderEffect::read),
        storedPlan != null,
        plan.get("payments") instanceof JsonArray payments
            ? payments.getValuesAs(PaymentBalance::read)
            : null,
        row.getString("requested_by"),
        row.getString("requester"),
        row.getTimestamp("requested_at").toInstant(),
        Approval.Status.valueOf(row.getString("status")),
        row.getString("decided_by"),
        StoredInstant.of(row.getTimestamp("decided_at")),
        row.getString("note"));
  }
}
