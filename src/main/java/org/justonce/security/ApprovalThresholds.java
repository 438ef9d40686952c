package org.justonce.security;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.math.BigDecimal;
import java.util.Currency;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.ProblemException;

/** Above which amounts an operator needs a second person. */
@ApplicationScoped
public class ApprovalThresholds {
  private Map<String, Long> thresholds;
  private Map<String, Long> dailyLimits;

  /** For the container. */
  ApprovalThresholds() {}

  /** Reads lists such as {@code 500 EUR,80000 JPY}. */
  @Inject
  public ApprovalThresholds(
      @ConfigProperty(name = "justonce.approval.thresholds") Optional<String> thresholds,
      @ConfigProperty(name = "justonce.approval.daily-limits") Optional<String> dailyLimits) {
    this.thresholds = minorByCurrency("justonce.approval.thresholds", thresholds);
    this.dailyLimits = minorByCurrency("justonce.approval.daily-limits", dailyLimits);
  }

  private static Map<String, Long> minorByCurrency(String name, Optional<String> setting) {
    Map<String, Long> amounts = new HashMap<>();
    for (String entry : setting.map(text -> List.of(text.split(",", -1))).orElse(List.of())) {
      String[] parts = entry.strip().split(" +", 2);
      try {
        Currency currency = Currency.getInstance(parts.length == 2 ? parts[1] : "");
        amounts.merge(
            currency.getCurrencyCode(),
            new BigDecimal(parts[0])
                .movePointRight(Math.max(0, currency.getDefaultFractionDigits()))
                .longValueExact(),
            Math::min);
      } catch (IllegalArgumentException | ArithmeticException e) {
        throw new IllegalArgumentException(
            name
                + " has '"
                + entry
                + "', but must have amounts such as 500 EUR, separated by commas",
            e);
      }
    }
    return amounts;
  }

  /** A wrong setting keeps the application from starting. */
  void start(@Observes @Initialized(ApplicationScoped.class) Object application) {
    // being there is enough
  }

  public boolean isOn() {
    return !thresholds.isEmpty() || hasDailyLimits();
  }

  public boolean hasDailyLimits() {
    return !dailyLimits.isEmpty();
  }

  /** With what operators have decided for the order before. */
  public boolean isExceeded(long amountMinor, long earlierMinor, String currency) {
    return amountMinor > left(thresholds, earlierMinor, currency);
  }

  /** With what the person has decided in the last 24 hours. */
  public boolean isOverDailyLimit(long amountMinor, long earlierMinor, String currency) {
    return amountMinor > left(dailyLimits, earlierMinor, currency);
  }

  /**
   * The most that exceeds neither limit, in minor units; {@link Long#MAX_VALUE} without limits.
   *
   * @param ofOrderMinor what operators have decided for the order before
   * @param ofPersonMinor what the person has decided in the last 24 hours
   */
  public long allowance(long ofOrderMinor, long ofPersonMinor, String currency) {
    return Math.max(
        0,
        Math.min(
            left(thresholds, ofOrderMinor, currency), left(dailyLimits, ofPersonMinor, currency)));
  }

  /** The limit of a currency that was forgotten is 0. */
  private static long left(Map<String, Long> limits, long earlierMinor, String currency) {
    return limits.isEmpty() ? Long.MAX_VALUE : limits.getOrDefault(currency, 0L) - earlierMinor;
  }

  /** For the calls of a shop, which wait for nobody: 403 for a caller that is an operator too. */
  public void keepOperatorsOut() {
    if (isOn() && CurrentCaller.get().isOperator()) {
      throw new ProblemException(
          CommonProblem.FORBIDDEN,
          "Approvals are switched on, so operators move money by the admin API.");
    }
  }
}
