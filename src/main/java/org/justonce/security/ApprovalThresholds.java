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
  private final Map<String, Long> minorByCurrency = new HashMap<>();

  /** For the container. */
  ApprovalThresholds() {}

  /** Reads a list such as {@code 500 EUR,80000 JPY}. */
  @Inject
  public ApprovalThresholds(
      @ConfigProperty(name = "justonce.approval.thresholds") Optional<String> setting) {
    for (String entry : setting.map(text -> List.of(text.split(",", -1))).orElse(List.of())) {
      String[] parts = entry.strip().split(" +", 2);
      try {
        Currency currency = Currency.getInstance(parts.length == 2 ? parts[1] : "");
        minorByCurrency.merge(
            currency.getCurrencyCode(),
            new BigDecimal(parts[0])
                .movePointRight(Math.max(0, currency.getDefaultFractionDigits()))
                .longValueExact(),
            Math::min);
      } catch (IllegalArgumentException | ArithmeticException e) {
        throw new IllegalArgumentException(
            "justonce.approval.thresholds has '"
                + entry
                + "', but must have amounts such as 500 EUR, separated by commas",
            e);
      }
    }
  }

  /** A wrong setting keeps the application from starting. */
  void start(@Observes @Initialized(ApplicationScoped.class) Object application) {
    // being there is enough
  }

  public boolean isOn() {
    return !minorByCurrency.isEmpty();
  }

  /** The threshold of a currency that was forgotten is 0. */
  public boolean isExceeded(long amountMinor, String currency) {
    return isOn() && amountMinor > minorByCurrency.getOrDefault(currency, 0L);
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
