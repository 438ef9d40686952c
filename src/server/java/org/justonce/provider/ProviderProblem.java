package org.justonce.provider;

import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import org.justonce.platform.ProblemType;
import org.justonce.problem.ProblemCatalog;

/** Why a payment could not be opened at its provider. */
public enum ProviderProblem implements ProblemType {
  FAILED(
      "provider-failed",
      502,
      "The payment provider failed",
      "The provider could not be reached, closed the connection, refused the request or sent an"
          + " answer that cannot be read. Nothing was stored here, but the provider may have opened"
          + " the payment."),
  TIMEOUT(
      "provider-timeout",
      504,
      "The payment provider did not answer in time",
      "The provider's answer was not complete in time. Nothing was stored here, but the provider"
          + " may have opened the payment.");

  private final Description description;

  ProviderProblem(String code, int status, String title, String explanation) {
    this.description =
        new Description(
            code,
            status,
            title,
            explanation,
            "Send the same request with the same key again. Until the provider says that a payment is"
                + " over, it gets the same key on every try, so it opens no second one."
                + " If retryable is false, the provider has rejected the request: the detail says why.");
  }

  @Override
  public Description description() {
    return description;
  }

  /** The pages of these problems. */
  @ApplicationScoped
  public static class Catalog implements ProblemCatalog {
    @Override
    public List<ProviderProblem> types() {
      return List.of(ProviderProblem.values());
    }
  }
}
