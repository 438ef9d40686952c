package org.justonce.accounting.ownership;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.justonce.business.TenantScope;
import org.justonce.payment.receipt.ReferenceLinks;
import org.justonce.platform.Database;
import org.justonce.sql.ListQuery;

/**
 * The tables whose rows belong to a tenant, with the ownership rule as SQL.
 *
 * <p>A payment belongs to the tenant of the order that it has paid or was meant to pay. If no such
 * order exists, it belongs to its provider's only tenant at the time, or to none if the provider
 * was shared. A refund or dispute belongs to the tenant of its order or, without an order, to the
 * owner of its payment.
 *
 * <p>A refund or dispute can be divided among several payments of a receipt. Its column {@code
 * unassigned_minor} is then not null, and {@code reversal_share} has the shares. It belongs to each
 * tenant that has a share or, while some of it is unassigned, a payment in that receipt. The owner
 * of the receipt's first row sees it in any case.
 */
public enum TenantTable {
  CUSTOMER_ORDER,
  APPROVAL,
  PAYMENT,
  PAYMENT_ATTEMPT,
  REFUND,
  /** The refunds and disputes that providers have reported. */
  MONEY_BACK;

  /** The SQL after FROM for a tenant's payments in the receipt of a {@code money_back} row. */
  private static final String FROM_TENANTS_PAYMENTS =
      "payment pay WHERE (pay.id = money_back.payment_id OR pay.receipt_id = money_back.payment_id) AND %s = ?"
          .formatted(tenantOfPayment("pay"));

  public static Optional<TenantTable> ofTable(String table) {
    return Stream.of(values()).filter(owned -> owned.table().equals(table)).findFirst();
  }

  public String table() {
    return name().toLowerCase(Locale.ROOT);
  }

  /**
   * Returns SQL conditions whose one parameter is the tenant. The tenant owns a row that meets any
   * of them. Run one query per condition, because an OR keeps PostgreSQL from using its indexes.
   */
  public List<String> ownershipConditions() {
    return Stream.concat(conditionsViaOrder(), conditionsWithoutOrder()).toList();
  }

  /**
   * Reads a page of the tenant's rows, merged from one query per condition. Transaction: mandatory.
   *
   * @param query reads a page under an ownership condition, which it must ignore if the scope is
   *     all tenants
   * @param order the sort order of the query; must tell any two rows apart
   */
  public <T> List<T> page(
      Database database,
      TenantScope tenant,
      Function<String, List<T>> query,
      Comparator<? super T> order,
      int limit) {
    if (tenant.isAll()) {
      return query.apply(ownershipConditions().get(0));
    }
    Set<T> rows = new TreeSet<>(order);
    conditionsViaOrder().map(query).forEach(rows::addAll);
    if (hasPaymentsWithoutOrder(database, tenant.singleTenant().orElseThrow())) {
      conditionsWithoutOrder().map(query).forEach(rows::addAll);
    }
    return rows.stream().limit(limit).toList();
  }

  /** Few tenants have such payments. This lookup saves the others a scan that finds nothing. */
  private static boolean hasPaymentsWithoutOrder(Database database, String tenant) {
    return !new ListQuery("SELECT 1 FROM payment")
        .and("tenant = ? AND order_id IS NULL", tenant)
        .rows(database, row -> true, 1)
        .isEmpty();
  }

  private Stream<String> conditionsViaOrder() {
    return switch (this) {
      case CUSTOMER_ORDER, APPROVAL -> Stream.of("tenant = ?");
      case PAYMENT -> Stream.of(ownsOrder(orderOfPayment("payment")));
      case PAYMENT_ATTEMPT -> Stream.of(ownsOrder("payment_attempt.order_id"));
      // The first condition is for undivided rows, and the second for divided ones. With a plain
      // join on order_id, PostgreSQL would read a period's open disputes of all tenants.
      case MONEY_BACK ->
          Stream.of(
              ownsOrder(
                  "COALESCE(money_back.order_id, %s)"
                      .formatted(ReferenceLinks.ofPayment(orderOfPayment("pay"), table()))),
              """
              unassigned_minor IS NOT NULL AND EXISTS (SELECT 1 FROM %s AND (money_back.unassigned_minor > 0
                OR pay.id IN (SELECT s.payment_id FROM reversal_share s WHERE s.reversal_id = money_back.id)))"""
                  .formatted(FROM_TENANTS_PAYMENTS));
      case REFUND ->
          Stream.concat(
              Stream.of(ownsOrder(table() + ".order_id")),
              ReferenceLinks.joins("pay", table()).stream()
                  .map(
                      join ->
                          "order_id IS NULL AND EXISTS (SELECT 1 FROM payment pay, customer_order own WHERE %s AND own.id = %s AND own.tenant = ?)"
                              .formatted(join, orderOfPayment("pay"))));
    };
  }

  private Stream<String> conditionsWithoutOrder() {
    return switch (this) {
      case PAYMENT -> Stream.of(ownsWithoutOrder("payment"));
      // DISTINCT makes PostgreSQL start from these few payments.
      case REFUND, MONEY_BACK ->
          ReferenceLinks.joins("pay", "b").stream()
              .map(
                  join ->
                      "order_id IS NULL AND id IN (SELECT DISTINCT b.id FROM payment pay, %s b WHERE %s AND %s)"
                          .formatted(table(), ownsWithoutOrder("pay"), join));
      default -> Stream.empty();
    };
  }

  /** Returns SQL for the owner of a row that refers to an order or a payment, such as a refund. */
  public static String tenantOfReferringRow(String alias) {
    return "COALESCE(%s, %s)"
        .formatted(
            tenantOfOrder(alias + ".order_id"),
            ReferenceLinks.ofPayment(tenantOfPayment("pay"), alias));
  }

  /** Returns an SQL expression for the owner of the payment with this table alias. */
  public static String tenantOfPayment(String alias) {
    return "COALESCE(%s, %s.tenant)".formatted(tenantOfOrder(orderOfPayment(alias)), alias);
  }

  /** Returns SQL for a receipt's owner: the tenant of all its parts, or else of its first row. */
  public static String tenantOfReceipt(String id) {
    return """
        COALESCE((SELECT MAX(%2$s) FROM payment pay LEFT JOIN customer_order own ON own.id = %3$s
            WHERE (pay.id = %1$s OR pay.receipt_id = %1$s) AND pay.status <> 'DISMISSED' HAVING MAX(%2$s) = MIN(COALESCE(%2$s, ''))),
          (SELECT %4$s FROM payment pay WHERE pay.id = %1$s))"""
        .formatted(
            id, "COALESCE(own.tenant, pay.tenant)", orderOfPayment("pay"), tenantOfPayment("pay"));
  }

  /**
   * Returns SQL for the id of a payment that the tenant may open, in the receipt of a divided
   * {@code money_back} row. Its one parameter is the tenant, unless the scope is all tenants.
   */
  public static String visiblePaymentOfReversal(TenantScope tenant) {
    return tenant.isAll()
        ? "payment_id"
        : "(SELECT MIN(pay.id) FROM " + FROM_TENANTS_PAYMENTS + ")";
  }

  private static String ownsOrder(String id) {
    return "EXISTS (SELECT 1 FROM customer_order own WHERE own.id = " + id + " AND own.tenant = ?)";
  }

  private static String ownsWithoutOrder(String payment) {
    return "%1$s.tenant = ? AND %1$s.order_id IS NULL AND %2$s IS NULL"
        .formatted(payment, tenantOfOrder(payment + ".claimed_order_id"));
  }

  private static String tenantOfOrder(String id) {
    return "(SELECT own.tenant FROM customer_order own WHERE own.id = " + id + ")";
  }

  private static String orderOfPayment(String alias) {
    return "COALESCE(%1$s.order_id, %1$s.claimed_order_id)".formatted(alias);
  }
}
