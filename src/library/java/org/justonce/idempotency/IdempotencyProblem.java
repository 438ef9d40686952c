package org.justonce.idempotency;

import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import org.justonce.platform.KeyAction;
import org.justonce.platform.ProblemException;
import org.justonce.platform.ProblemType;
import org.justonce.problem.ProblemCatalog;

/** Problems of the API layer. */
public enum IdempotencyProblem implements ProblemType {
  KEY_INVALID(
      "idempotency-key-invalid",
      400,
      "The idempotency key is invalid",
      "The key header is empty, sent twice or too long, or contains characters that are not"
          + " allowed.",
      "Send one key of 1 to 255 visible ASCII characters, with or without quotes.",
      KeyAction.FIX),
  KEY_MISSING(
      "idempotency-key-missing",
      400,
      "An idempotency key is required",
      "The request has no key, but this operation or this server requires one.",
      "Create a random key, for example a UUID, and send it with the request and all its retries.",
      KeyAction.FIX),
  KEY_REUSED(
      "idempotency-key-reused",
      409,
      "The idempotency key was already used for another request",
      "This key was used before with another method, path, query or body.",
      "Use a new key for a new request. A retry must repeat the first request byte for byte. Never give a retry a new key: it would run again.",
      KeyAction.ROTATE),
  KEY_TAKEN(
      "idempotency-key-taken",
      409,
      "The idempotency key was used with other credentials or for another request",
      "The server knows the caller only by headers such as Authorization and Cookie. They, or the request itself, differ from those of the key's first request. This request did not run.",
      "If this is a retry, send it with the first request's credentials, or check what that request did. Keep the key: the first request may have taken effect.",
      KeyAction.REUSE),
  REQUEST_IN_PROGRESS(
      "idempotency-request-in-progress",
      409,
      "The first request with this key is still running",
      "A request with the same key and content has started and has no answer yet.",
      "Send the same request with the same key again after the time in Retry-After. Add 'Prefer:"
          + " wait=N' to wait up to N seconds for the answer.",
      KeyAction.REUSE),
  RESPONSE_TOO_LARGE(
      "response-too-large",
      500,
      "The answer is too large to store",
      "The operation's answer is larger than the server may store, so its transaction was rolled"
          + " back.",
      "Ask the operator to raise justonce.idempotency.max-response-bytes, then send the same"
          + " request again.",
      KeyAction.REUSE),
  OUTCOME_UNKNOWN(
      "outcome-unknown",
      503,
      "The database connection was lost during the commit",
      "The operation ran, but it is not yet known whether it was committed.",
      "Send the same request with the same key again. The answer says what happened.",
      KeyAction.REUSE),
  OVERLOADED(
      "overloaded",
      503,
      "The server is overloaded",
      "Too many requests are running. This one did not run.",
      "Send the same request with the same key again after the time in Retry-After.",
      KeyAction.REUSE),
  KEY_EXPIRED(
      "idempotency-key-expired",
      410,
      "The idempotency key has expired",
      "A request with this key was answered long ago, and the answer is no longer stored. This"
          + " request did not run.",
      "If this is a retry, check what the first request did. Use a new key only for a new request.",
      KeyAction.ROTATE),
  RATE_LIMITED(
      "rate-limited",
      429,
      "The rate limit is reached",
      "Your tenant has sent more requests a second than the operator allows. This one did not run.",
      "Send the same request with the same key again after the time in Retry-After.",
      KeyAction.REUSE);

  private final Description description;
  private final KeyAction keyAction;

  IdempotencyProblem(
      String code,
      int status,
      String title,
      String explanation,
      String remedy,
      KeyAction keyAction) {
    this.description = new Description(code, status, title, explanation, remedy);
    this.keyAction = keyAction;
  }

  /** Refuses a late retry. */
  public static ProblemException keyExpired() {
    return new ProblemException(
        KEY_EXPIRED, "A request with this key was answered, but its answer is no longer stored.");
  }

  @Override
  public Description description() {
    return description;
  }

  @Override
  public boolean retryable() {
    return status() == 503 || this == REQUEST_IN_PROGRESS || this == RATE_LIMITED;
  }

  @Override
  public KeyAction keyAction() {
    return keyAction;
  }

  /** The pages of these problems. */
  @ApplicationScoped
  public static class Catalog implements ProblemCatalog {
    @Override
    public List<IdempotencyProblem> types() {
      return List.of(IdempotencyProblem.values());
    }
  }
}
