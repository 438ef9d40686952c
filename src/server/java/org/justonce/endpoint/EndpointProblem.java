package org.justonce.endpoint;

import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import org.justonce.platform.ProblemException;
import org.justonce.platform.ProblemType;
import org.justonce.problem.ProblemCatalog;

/** The problem types of the webhook endpoint API. */
public enum EndpointProblem implements ProblemType {
  ENDPOINT_NOT_FOUND(
      "endpoint-not-found",
      404,
      "Webhook endpoint not found",
      "No webhook endpoint of yours has this id, or it was deleted.",
      "List your endpoints to find the id."),
  ENDPOINT_OFF(
      "endpoint-off",
      409,
      "The webhook endpoint is switched off",
      "Nothing is sent to an endpoint that is switched off.",
      "Enable it, then ask again with a new key."),
  ENDPOINT_LIMIT(
      "endpoint-limit",
      409,
      "Too many at once",
      "A tenant has up to 20 endpoints. An endpoint has up to 5 valid secrets and up to 5 running resends.",
      "Delete an endpoint, rotate without an overlap, or wait for a resend to end. Use a new key."),
  EVENT_NOT_FOUND(
      "event-not-found",
      404,
      "Event not found",
      "No event that could be sent again has this id. Events are deleted some days after they were sent.",
      "Check the id. An endpoint gets only its tenant's events; the topic only those that it got before.");

  @SuppressWarnings("ImmutableEnumChecker") // a record of strings
  private final Description description;

  EndpointProblem(String code, int status, String title, String explanation, String remedy) {
    this.description = new Description(code, status, title, explanation, remedy);
  }

  @Override
  public Description description() {
    return description;
  }

  ProblemException exception(String detail) {
    return new ProblemException(this, detail);
  }

  static ProblemException notFound() {
    return ENDPOINT_NOT_FOUND.exception("No webhook endpoint has this id.");
  }

  /** Registers these problem types for their documentation pages. */
  @ApplicationScoped
  public static class Catalog implements ProblemCatalog {
    @Override
    public List<EndpointProblem> types() {
      return List.of(EndpointProblem.values());
    }
  }
}
