package org.justonce.security;

import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import org.justonce.platform.Problem;
import org.justonce.platform.ProblemType;
import org.justonce.problem.ProblemCatalog;

/** Why an API key cannot be shown, replaced or revoked. */
public enum ApiKeyProblem implements ProblemType {
  API_KEY_NOT_FOUND(
      "api-key-not-found",
      404,
      "API key not found",
      "No API key has this id. The id is not the key itself.",
      "Check the id in the list of API keys. Disabled keys are listed too."),
  API_KEY_STATE_CONFLICT(
      "api-key-state-conflict",
      409,
      "The API key's state does not allow this",
      "The key is disabled, or has already been replaced and will expire. It cannot be replaced"
          + " again.",
      "Replace its successor, or create a new key for the client."),
  LAST_OPERATOR_KEY(
      "last-operator-key",
      409,
      "This is the last operator key",
      "No other key with the role 'ops' is enabled without an end date. Without this key, nobody"
          + " could create another one.",
      "Create another key with the role 'ops' first. Or replace this one with an overlap, so that"
          + " it works until the new one is in use.");

  private final Description description;

  ApiKeyProblem(String code, int status, String title, String explanation, String remedy) {
    this.description = new Description(code, status, title, explanation, remedy);
  }

  @Override
  public Description description() {
    return description;
  }

  /** Somebody knows a key that is not there. */
  public static Problem notFound(String id) {
    return Problem.of(API_KEY_NOT_FOUND, "No API key has the id '" + id + "'.");
  }

  /** The pages of these problems. */
  @ApplicationScoped
  public static class Catalog implements ProblemCatalog {
    @Override
    public List<ApiKeyProblem> types() {
      return List.of(ApiKeyProblem.values());
    }
  }
}
