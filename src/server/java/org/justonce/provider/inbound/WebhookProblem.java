package org.justonce.provider.inbound;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.justonce.platform.Problem;
import org.justonce.platform.ProblemType;
import org.justonce.problem.AnswerException;
import org.justonce.problem.ProblemCatalog;

/** Why a provider's callback is refused. */
public enum WebhookProblem implements ProblemType {
  SIGNATURE_INVALID(
      "signature-invalid",
      401,
      "The callback's signature is invalid",
      "The provider is not configured for callbacks, the signature is missing or wrong, or its"
          + " timestamp is too far from the server's time. Nothing was stored.",
      "Sign the id, the current time and the raw body as Standard Webhooks 1.0 describes, with a"
          + " secret that this server knows. Check that both clocks are right."),
  PROVIDER_EVENT_NOT_FOUND(
      "provider-event-not-found",
      404,
      "The provider's event was not found",
      "No event of a provider has this id. Events that took effect are not among them.",
      "Look for it in the list of provider events.");

  private final Description description;

  WebhookProblem(String code, int status, String title, String explanation, String remedy) {
    this.description = new Description(code, status, title, explanation, remedy);
  }

  @Override
  public Description description() {
    return description;
  }

  /**
   * Ends a request with {@link #SIGNATURE_INVALID}, in the same words each time, so that it gives
   * no hint.
   *
   * <p>Source: RFC 9110, section 15.5.2, which demands a challenge.
   */
  static AnswerException notSigned() {
    Problem problem = Problem.of(SIGNATURE_INVALID, SIGNATURE_INVALID.description.explanation());
    return new AnswerException(
        Response.fromResponse(problem.toResponse())
            .header(HttpHeaders.WWW_AUTHENTICATE, "Webhook-Signature")
            .build());
  }

  /** The pages of these problems. */
  @ApplicationScoped
  public static class Catalog implements ProblemCatalog {
    @Override
    public List<WebhookProblem> types() {
      return List.of(WebhookProblem.values());
    }
  }
}
