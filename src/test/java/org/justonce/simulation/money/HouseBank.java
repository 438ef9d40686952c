package org.justonce.simulation.money;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.time.LocalDate;
import org.justonce.provider.generic.GenericAccount;
import org.justonce.simulation.money.Dimensions.BankFeed;
import org.justonce.simulation.money.Dimensions.ReversalFields;

/** The shop's own bank account, at which staff move money that Justonce has not asked for. */
final class HouseBank {
  static final String NAME = "house";

  private final HistoryState state;
  private final String eventIdPrefix;
  private int eventCount;

  HouseBank(HistoryState state) {
    this(state, "outside");
  }

  HouseBank(HistoryState state, String eventIdPrefix) {
    this.state = state;
    this.eventIdPrefix = eventIdPrefix;
  }

  /** Changes the true balance on this day, which is null for today. */
  void move(long amountMinor, LocalDate day) {
    state.truth.outsideMovements.add(new Truth.Movement(NAME, amountMinor));
    if (day != null) {
      state.movedLastMonth.merge(NAME, amountMinor, Long::sum);
    }
  }

  /** Lets the operator enter the movement before or after the bank's report, if there is one. */
  void enterAndReport(Runnable entry, Runnable report) {
    if (state.scenario.has(BankFeed.BANK_REPORTS_FIRST)) {
      report.run();
    }
    entry.run();
    if (isReporting()) {
      report.run();
    }
    state.noteEffectOf(BankFeed.class);
  }

  boolean isReporting() {
    return !state.scenario.has(BankFeed.BANK_IS_SILENT);
  }

  /**
   * The bank knows nothing of the refunded payment, but may have the order from the transfer's
   * text.
   */
  void reportRefund(String type, String ref, long amountMinor, String orderId, LocalDate day) {
    JsonObjectBuilder data = money("account-7", amountMinor).add("refundRef", ref);
    boolean namesOrder = orderId != null && state.scenario.get(ReversalFields.class).hasOrderId();
    report(NAME, type, namesOrder ? data.add("orderId", orderId) : data, day);
  }

  static JsonObjectBuilder money(String providerRef, long amountMinor) {
    return Json.createObjectBuilder()
        .add("providerRef", providerRef)
        .add("amountMinor", amountMinor)
        .add("currency", "EUR");
  }

  /** Each report has a new id, so that only the domain can recognise a repeat. */
  void report(String provider, String type, JsonObjectBuilder data, LocalDate day) {
    JsonObject event =
        HistoryState.dated(
            Json.createObjectBuilder().add("type", type).add("data", data).build(), day);
    state.log("  " + provider + " reports " + event);
    state.shop.deliver(
        provider, new GenericAccount.Event(eventIdPrefix + "-" + eventCount++, event));
  }
}
