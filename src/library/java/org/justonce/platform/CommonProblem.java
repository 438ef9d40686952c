package org.justonce.platform;

import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import org.justonce.problem.ProblemCatalog;

/** Problems that any operation can answer with. */
public enum CommonProblem implements ProblemType {
  MALFORMED_REQUEST(
      "malformed-request",
      400,
      "The request body cannot be understood",
      "The body could not be parsed. It is empty, not UTF-8, not JSON, nested too deeply, contains"
          + " a field twice, or contains a number with more than 1,100 digits.",
      "Send one valid JSON object (RFC 8259)."),
  INVALID_PARAMETER(
      "invalid-parameter",
      400,
      "A request parameter is invalid",
      "The path, a query parameter or a header has an invalid value. Or a query parameter is"
          + " unknown, empty or repeated.",
      "Correct the parameter that 'detail' names. If it names none, check the percent-encoding of path and"
          + " query, and the form of the headers."),
  UNREADABLE_BODY(
      "unreadable-body",
      400,
      "The request body could not be read",
      "The connection broke while the body was being read, or the compressed body is corrupt.",
      "Send the request again, with a complete body."),
  UNAUTHENTICATED(
      "unauthenticated",
      401,
      "A valid API key is required",
      "The request has no API key, or the key is unknown or revoked.",
      "Send 'Authorization: Bearer <api key>' with a valid key."),
  FORBIDDEN(
      "forbidden",
      403,
      "The caller is not allowed to do this",
      "The caller's login, API key or token lacks the role or the tenant that this operation requires.",
      "Use credentials with the required role, or ask an operator for them."),
  NOT_FOUND(
      "not-found",
      404,
      "Not found",
      "There is nothing at this path.",
      "Check the path against the API documentation."),
  METHOD_NOT_ALLOWED(
      "method-not-allowed",
      405,
      "Method not allowed",
      "The path exists, but does not support this HTTP method.",
      "Use one of the methods in the Allow header."),
  NOT_ACCEPTABLE(
      "not-acceptable",
      406,
      "The Accept header excludes JSON",
      "This operation answers only with JSON, and the Accept header excludes it.",
      "Send 'Accept: application/json'."),
  REQUEST_TIMEOUT(
      "request-timeout",
      408,
      "The request took too long to arrive",
      "The server stopped waiting for the rest of the request.",
      "Send the request again."),
  PAYLOAD_TOO_LARGE(
      "payload-too-large",
      413,
      "The request body is too large",
      "The body exceeds the limit, before or after decompression.",
      "Send a smaller body."),
  UNSUPPORTED_MEDIA_TYPE(
      "unsupported-media-type",
      415,
      "The body's type is not supported",
      "This operation takes application/json only, uncompressed or with gzip.",
      "Send application/json, uncompressed or with 'Content-Encoding: gzip'."),
  VALIDATION_FAILED(
      "validation-failed",
      422,
      "The request has invalid fields",
      "The body is valid JSON, but some fields are missing, unknown, of the wrong type or out of"
          + " range.",
      "Correct each field listed in 'errors' and send the request with a new key."),
  REFUSED(
      "refused",
      409,
      "The operation refused the request",
      "The operation refused the request. The HTTP status says why.",
      "Correct the request and send it with a new key."),
  TOO_MANY_FAILED_LOGINS(
      "too-many-failed-logins",
      429,
      "Too many invalid API keys from this address",
      "This address has sent too many invalid API keys. For a while, the server does not check"
          + " other keys from it.",
      "Correct the API key, then send the same request again after the time in Retry-After."),
  INTERNAL_ERROR(
      "internal-error",
      500,
      "Internal server error",
      "The server failed unexpectedly. Sending the request again does no harm: what it did was"
          + " rolled back, or does not happen twice.",
      "Send the same request again. If it keeps failing, report the 'instance' of this problem to"
          + " the operator."),
  UNAVAILABLE(
      "unavailable",
      503,
      "The operation is temporarily unavailable",
      "The operation cannot run at the moment. Sending the request again does no harm.",
      "Send the same request again after the time in Retry-After."),
  BUSY(
      "busy",
      503,
      "The data is in use by another request",
      "The operation waited too long for a lock, or ran into a deadlock. Sending the request again"
          + " does no harm.",
      "Send the same request again after the time in Retry-After."),
  STORE_UNAVAILABLE(
      "store-unavailable",
      503,
      "The database is unavailable",
      "The database did not answer in time, or cannot save anything at the moment. Sending the"
          + " request again does no harm.",
      "Send the same request again after the time in Retry-After."),
  EFFECT_UNKNOWN(
      "effect-unknown",
      503,
      "The request may or may not have taken effect",
      "The operation failed, but may have saved something before. Or the database connection was"
          + " lost during the commit, or the gateway's service failed or did not respond. The server cannot tell, and a retry might do it twice.",
      "Check whether the request took effect before you send it again. A callback can be repeated"
          + " at once."),
  IDEMPOTENCY_UNAVAILABLE(
      "idempotency-unavailable",
      503,
      "Idempotency cannot be guaranteed at the moment",
      "The server cannot check idempotency keys, or an operator has paused this operation. The"
          + " operation did not run, or its transaction was rolled back.",
      "Send the same request with the same key again after the time in Retry-After.");

  private final Description description;

  CommonProblem(String code, int status, String title, String explanation, String remedy) {
    this.description = new Description(code, status, title, explanation, remedy);
  }

  @Override
  public Description description() {
    return description;
  }

  @Override
  public boolean retryable() {
    return (status() >= 500 && this != EFFECT_UNKNOWN)
        || this == UNREADABLE_BODY
        || this == REQUEST_TIMEOUT
        || this == TOO_MANY_FAILED_LOGINS;
  }

  @Override
  public KeyAction keyAction() {
    return this == TOO_MANY_FAILED_LOGINS ? KeyAction.REUSE : ProblemType.super.keyAction();
  }

  /** The problem that a bare status from 400 on stands for. */
  public static CommonProblem ofStatus(int status) {
    return switch (status) {
      case 400 -> INVALID_PARAMETER;
      case 401 -> UNAUTHENTICATED;
      case 403 -> FORBIDDEN;
      case 404 -> NOT_FOUND;
      case 405 -> METHOD_NOT_ALLOWED;
      case 406 -> NOT_ACCEPTABLE;
      case 408 -> REQUEST_TIMEOUT;
      case 413 -> PAYLOAD_TOO_LARGE;
      case 415 -> UNSUPPORTED_MEDIA_TYPE;
      case 425, 429, 502, 503, 504 -> UNAVAILABLE;
      default -> status < 500 ? REFUSED : INTERNAL_ERROR;
    };
  }

  /** The pages of these problems. */
  @ApplicationScoped
  public static class Catalog implements ProblemCatalog {
    @Override
    public List<CommonProblem> types() {
      return List.of(CommonProblem.values());
    }
  }
}
