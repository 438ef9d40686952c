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

/** The amounts above which an operator's decision needs the approval of a second person. */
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

  /** Creates this bean at startup, so that an invalid setting stops the application. */
  void start(@Observes @Initialized(ApplicationScoped.class) Object application) {
    // The constructor has validated the settings.
  }

  public boolean isEnabled() {
    return !thresholds.isEmpty() || hasDailyLimits();
  }

  public boolean hasDailyLimits() {
    return !dailyLimits.isEmpty();
  }

  /** Whether the amount, plus operators' earlier amounts for the order, exceeds the threshold. */
  public boolean isExceeded(long amountMinor, long earlierMinor, String currency) {
    return amountMinor > remainingMinor(thresholds, earlierMinor, currency);
  }

  /** Whether the amount, plus the person's amounts of the last 24 hours, exceeds the limit. */
  public boolean isOverDailyLimit(long amountMinor, long earlierMinor, String currency) {
    return amountMinor > remainingMinor(dailyLimits, earlierMinor, currency);
  }

  /** Once any limit is configured, an unlisted currency has the limit 0. */
  private static long remainingMinor(Map<String, Long> limits, long earlierMinor, String currency) {
    return limits.isEmpty() ? Long.MAX_VALUE : limits.getOrDefault(currency, 0L) - earlierMinor;
  }

  /** Rejects operators with 403 on the shop's API, where they would bypass approvals. */
  public void rejectOperatorsIfEnabled() {
    if (isEnabled() && CurrentCaller.get().isOperator()) {
      throw new ProblemException(
          CommonProblem.FORBIDDEN,
          "Approvals are switched on, so operators move money by the admin API.");
    }
  }
}
