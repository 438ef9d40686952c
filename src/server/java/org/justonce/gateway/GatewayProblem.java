package org.justonce.gateway;

import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import org.justonce.platform.ProblemType;
import org.justonce.problem.ProblemCatalog;

/** The problem types for failures between the gateway (a reverse proxy) and its upstreams. */
enum GatewayProblem implements ProblemType {
  SERVICE_UNREACHABLE(
      "service-unreachable",
      502,
      "The service cannot be reached",
      "The gateway could not connect to the service, so it did not send this request.",
      "Send the same request with the same key again after the time in Retry-After."),
  SERVICE_FAILED(
      "service-failed",
      502,
      "The service gave no answer",
      "The connection to the service broke. The service may have processed the request.",
      "Send the same request with the same key again. The service gets it again, with the same"
          + " derived key."),
  SERVICE_TIMEOUT(
      "service-timeout",
      504,
      "The service did not answer in time",
      "The gateway stopped waiting for the service. The service may still process the request.",
      "Send the same request with the same key again. The service gets it again, with the same"
          + " derived key."),
  SERVICE_ANSWER_LOST(
      "service-answer-lost",
      502,
      "The service's answer cannot be passed on",
      "The service processed the request, but its answer was too large or incomplete. 'detail'"
          + " names its status. A retry with the same key gets this problem again.",
      "Ask the service for the result. Do not send the request with a new key: it would run again."),
  LOGIN_CHECK_FAILED(
      "login-check-failed",
      502,
      "The caller cannot be checked",
      "The service's login check failed, or did not name the caller. The gateway did not send the"
          + " request.",
      "Send the same request again. If it keeps failing, tell the operator."),
  ANSWER_NOT_STORED(
      "answer-not-stored",
      503,
      "The service's answer is not stored yet",
      "The service processed the request, but the gateway could not store its answer. It keeps"
          + " trying.",
      "Send the same request with the same key again. You get the answer once it is stored.");

  // Description is an immutable record.
  @SuppressWarnings("ImmutableEnumChecker")
  private final Description description;

  GatewayProblem(String code, int status, String title, String explanation, String remedy) {
    this.description = new Description(code, status, title, explanation, remedy);
  }

  @Override
  public Description description() {
    return description;
  }

  @Override
  public boolean retryable() {
    return this != SERVICE_ANSWER_LOST;
  }

  /** Registers these problem types for their documentation pages. */
  @ApplicationScoped
  static class Catalog implements ProblemCatalog {

    @Override
    public List<GatewayProblem> types() {
      return List.of(GatewayProblem.values());
    }
  }
}
