package org.justonce.platform;

import jakarta.ejb.EJBAccessException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.transaction.RollbackException;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.Response;
import java.sql.SQLException;
import java.util.List;

/**
 * Turns what an operation has thrown into a problem: the one place where an exception becomes a
 * status. An unexpected one is logged with the {@code instance} that the caller sees, and tells the
 * caller nothing else. A caller is told to send a request again only if that does no harm.
 */
public final class FailureAnswer {

  /** Of an exception with a status: what a caller needs besides the problem. */
  private static final List<String> KEPT_HEADERS = List.of("Allow", "Retry-After");

  private final HttpServletRequest request;
  private final Database database;
  private final EffectCheck effect;
  private final Log log;

  /** For one request, whose unexpected failures go to the given log. */
  public FailureAnswer(HttpServletRequest request, Database database, EffectCheck effect, Log log) {
    this.request = request;
    this.database = database;
    this.effect = effect;
    this.log = log;
  }

  /** The answer to the request, whose operation has thrown this. */
  public Response to(Throwable thrown) {
    for (Throwable t = thrown; t != null && t != t.getCause(); t = t.getCause()) {
      if (t instanceof ProblemException e) {
        return e.problem().toResponse();
      }
      if (t instanceof AnswerException e) {
        return e.getResponse();
      }
      if (t instanceof EJBAccessException) {
        return Problem.of(CommonProblem.FORBIDDEN, "The required role is missing.").toResponse();
      }
      if (t instanceof WebApplicationException e) {
        return ofStatus(e);
      }
    }
    return switch (database.classify(thrown)) {
      case BUSY -> failed(CommonProblem.BUSY, "Could not get a lock in time.", thrown);
      case UNAVAILABLE ->
          failed(
              CommonProblem.STORE_UNAVAILABLE,
              EmptyPool.isCauseOf(thrown)
                  ? "No database connection is free."
                  : "The database did not answer.",
              thrown);
      case OTHER ->
          wasEndedByTheContainer(thrown)
              ? failed(CommonProblem.BUSY, "The transaction took too long.", thrown)
              : failed(CommonProblem.INTERNAL_ERROR, "The operation failed.", thrown);
    };
  }

  /** With the given problem only if the request may be sent again. */
  private Response failed(CommonProblem type, String detail, Throwable thrown) {
    boolean repeatable = effect.isRepeatable(request, thrown);
    Problem problem =
        repeatable
            ? Problem.of(type, detail)
            : Problem.of(
                CommonProblem.EFFECT_UNKNOWN,
                "The operation failed after it may have taken effect.");
    if (type == CommonProblem.INTERNAL_ERROR) {
      log.error("Operation failed: " + problem.instance(), thrown);
    } else if (!repeatable) {
      log.warn("Operation failed and may have taken effect: " + problem.instance(), thrown);
    }
    return problem.toResponse();
  }

  /** Its time was over: no statement has failed, and it was rolled back all the same. */
  static boolean wasEndedByTheContainer(Throwable thrown) {
    boolean rolledBack = false;
    for (Throwable t = thrown; t != null && t != t.getCause(); t = t.getCause()) {
      if (t instanceof SQLException) {
        return false;
      }
      rolledBack |= t instanceof RollbackException;
    }
    return rolledBack;
  }

  private Response ofStatus(WebApplicationException thrown) {
    Response original = thrown.getResponse();
    if (original.getEntity() instanceof Problem || original.getStatus() < 400) {
      return original;
    }
    CommonProblem type = CommonProblem.ofStatus(original.getStatus());
    boolean unknown = type.retryable() && !effect.isRepeatable(request, thrown);
    if (unknown || type == CommonProblem.INTERNAL_ERROR) {
      return failed(type, "The operation failed.", thrown);
    }
    Response problem =
        Problem.of(type, type.description().explanation())
            .withStatus(original.getStatus())
            .toResponse();
    Response.ResponseBuilder answer = Response.fromResponse(problem);
    for (String name : KEPT_HEADERS) {
      Object value = original.getHeaders().getFirst(name);
      if (value != null) {
        answer.header(name, null).header(name, value);
      }
    }
    return answer.build();
  }
}
