package org.justonce.simulation.money;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.justonce.accounting.journal.Accountant;
import org.justonce.business.TenantScope;
import org.justonce.order.TestedOrders;
import org.justonce.provider.reconcile.TestedShop;
import org.justonce.simulation.money.Dimensions.Day;
import org.justonce.simulation.money.Dimensions.Funds;
import org.justonce.simulation.money.Dimensions.Protocol;
import org.justonce.simulation.money.Dimensions.Tenants;
import org.justonce.simulation.money.Truth.Purpose;
import org.justonce.simulation.money.Truth.TruePayment;

/** What the actors of one history share. */
final class HistoryState {
  /** The seeded clock begins on the first day of the next month. */
  static final LocalDate LAST_MONTH = LocalDate.of(2025, 12, 30);

  final Scenario scenario;
  final TestedShop shop;
  final Truth truth = new Truth();
  final Accountant accountant;

  /** The ids of the orders that the shop has placed. */
  final Map<Purpose, String> orderIds = new EnumMap<>(Purpose.class);

  /** The values of dimensions that have had an effect, and the corrections that were made. */
  final Set<Enum<?>> occurred = new HashSet<>();

  /**
   * By refund id: whether the customer has the money of a refund that the operator has recorded.
   */
  final Map<String, Boolean> recordedRefunds = new HashMap<>();

  final Set<String> takenBackIds = new HashSet<>();

  /** By provider: what the errand has really changed of its balance last month. */
  final Map<String, Long> movedLastMonth = new HashMap<>();

  /** The payment that has arrived last month; null if all have arrived today. */
  TruePayment latePayment;

  private final List<String> lines = new ArrayList<>();

  HistoryState(Scenario scenario, TestedShop shop) {
    this.scenario = scenario;
    this.shop = shop;
    accountant = new Accountant(shop);
  }

  /** Notes that the scenario's value of this dimension has had an effect. */
  <T extends Enum<T>> void noteEffectOf(Class<T> dimension) {
    occurred.add(scenario.get(dimension));
  }

  /** The day of the errand's money; null for today. */
  LocalDate errandDay() {
    return scenario.has(Day.LAST_MONTH) ? LAST_MONTH : null;
  }

  /** The day of a payment, as an operator reads it from a statement; null for today. */
  LocalDate dayOf(TruePayment payment) {
    return payment.equals(latePayment) ? LAST_MONTH : null;
  }

  /** Gives an event the timestamp of this day, unless the day is null. */
  static JsonObject dated(JsonObject event, LocalDate day) {
    return day == null
        ? event
        : Json.createObjectBuilder(event).add("timestamp", day + "T12:00:00Z").build();
  }

  String providerName() {
    return switch (scenario.get(Protocol.class)) {
      case GENERIC_WITH_LOOKUPS -> "bank";
      case GENERIC_WITHOUT_LOOKUPS -> "plain";
      case STRIPE -> "stripe";
    };
  }

  TenantScope tenantOf(Purpose order) {
    return TenantScope.of(
        order != Purpose.ORDER_A && scenario.has(Tenants.TWO_TENANTS)
            ? "globex"
            : TestedOrders.TENANT);
  }

  /**
   * Whether an order takes this amount of the scenario's payment only with an accepted difference.
   */
  boolean overpays(Purpose order, long amountMinor) {
    return amountMinor > order.totalMinor
        || (scenario.has(Funds.SECOND_INSTALMENT_OVERPAYS)
            && amountMinor == Truth.sum(scenario.get(Funds.class).shares()));
  }

  void log(String line) {
    lines.add(line);
  }

  /** The log, with the orders' names in place of their ids, and the ends of all other ids. */
  String readableLog() {
    String text = String.join("\n", lines);
    for (Map.Entry<Purpose, String> order : orderIds.entrySet()) {
      text = text.replace(order.getValue(), order.getKey().name());
    }
    return text.replaceAll("\\p{XDigit}{8}-[-\\p{XDigit}]{23}", "#");
  }
}
