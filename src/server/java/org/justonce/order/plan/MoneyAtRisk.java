package org.justonce.order.plan;

import java.util.List;

/**
 * The amounts, in minor units, that determine whether an operator's decision needs approval.
 *
 * @param isOutflow whether money leaves, rather than an order's debt changing
 * @param orderId the order under which the decision is filed; null for none
 * @param tenant null when the decision concerns no tenant, or several
 * @param paymentId the unapplied payment whose money leaves; otherwise null
 * @param amountMinor the amount that the decision moves
 * @param atRiskMinor the amount that only the operator asserts, and no provider has confirmed
 * @param currency {@link #UNKNOWN_CURRENCY} when the payment's amount is unreadable
 * @param effects an approval holds only as long as these stay the same
 */
public record MoneyAtRisk(
    boolean isOutflow,
    String orderId,
    String tenant,
    String paymentId,
    long amountMinor,
    long atRiskMinor,
    String currency,
    List<OrderEffect> effects) {

  /** The code of ISO 4217 for no currency. */
  public static final String UNKNOWN_CURRENCY = "XXX";

  /** The risk of changing what orders are paid or owed. It is filed under the first order. */
  public static MoneyAtRisk onOrders(
      List<OrderEffect> effects, long amountMinor, long atRiskMinor, String currency) {
    List<String> tenants = effects.stream().map(OrderEffect::tenant).distinct().toList();
    String orderId = effects.isEmpty() ? null : effects.get(0).orderId();
    String tenant = tenants.size() == 1 ? tenants.get(0) : null;
    return new MoneyAtRisk(
        false, orderId, tenant, null, amountMinor, atRiskMinor, currency, effects);
  }

  /** The risk of a refund, which has this effect on its order. */
  public static MoneyAtRisk ofRefund(OrderEffect effect, long minor, String currency) {
    return new MoneyAtRisk(
        true, effect.orderId(), effect.tenant(), null, minor, minor, currency, List.of(effect));
  }

  /** Returns a copy that is filed under no order. */
  public MoneyAtRisk withoutOrder() {
    return new MoneyAtRisk(
        isOutflow, null, tenant, paymentId, amountMinor, atRiskMinor, currency, effects);
  }

  public MoneyAtRisk withTenant(String newTenant) {
    return new MoneyAtRisk(
        isOutflow, orderId, newTenant, paymentId, amountMinor, atRiskMinor, currency, effects);
  }

  public boolean isAmountKnown() {
    return !currency.equals(UNKNOWN_CURRENCY);
  }
}
