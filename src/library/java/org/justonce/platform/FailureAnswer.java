package org.justonce.platform;

import jakarta.ejb.EJBAccessException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.transaction.RollbackException;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.Response;
import java.sql.SQLException;
import java.util.List;
import org.justonce.dialect.OutageSigns;
import org.justonce.problem.AnswerException;
import org.justonce.sql.EmptyPool;

/**
 * Maps a REST method's exception to an RFC 9457 problem response. An unexpected exception is logged
 * with the problem's {@code instance}, and the caller learns nothing else about it. The caller is
 * told to retry only if a retry is harmless.
 */
public final class FailureAnswer {

  /** The headers of a {@link WebApplicationException} that are copied to the problem response. */
  private static final List<String> COPIED_HEADERS = List.of("Allow", "Retry-After");

  private final HttpServletRequest request;
  private final Database database;
  private final EffectCheck effectCheck;
  private final Log log;

  /** Creates the mapper for one request. Unexpected failures go to the given log. */
  public FailureAnswer(
      HttpServletRequest request, Database database, EffectCheck effectCheck, Log log) {
    this.request = request;
    this.database = database;
    this.effectCheck = effectCheck;
    this.log = log;
  }

  /** Returns the response for the exception that the request's operation has thrown. */
  public Response to(Throwable thrown) {
    for (Throwable t = thrown; t != null && !t.equals(t.getCause()); t = t.getCause()) {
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
        return mapHttpException(e);
      }
    }
    return switch (database.classify(thrown)) {
      case BUSY -> failureResponse(CommonProblem.BUSY, "Could not get a lock in time.", thrown);
      case UNAVAILABLE ->
          failureResponse(CommonProblem.STORE_UNAVAILABLE, unavailableDetail(thrown), thrown);
      case OTHER ->
          isTransactionTimeout(thrown)
              ? failureResponse(CommonProblem.BUSY, "The transaction took too long.", thrown)
              : failureResponse(CommonProblem.INTERNAL_ERROR, "The operation failed.", thrown);
    };
  }

  static String unavailableDetail(Throwable thrown) {
    if (OutageSigns.isOfOneStatement(thrown)) {
      return "The database rejected a statement. The server's log names the cause.";
    }
    return EmptyPool.isCauseOf(thrown)
        ? "No database connection is free."
        : "The database did not answer.";
  }

  /** Responds with the given problem if a retry is safe, and else with "effect unknown". */
  private Response failureResponse(CommonProblem type, String detail, Throwable thrown) {
    boolean isRetrySafe = effectCheck.isRepeatable(request, thrown);
    Problem problem =
        isRetrySafe
            ? Problem.of(type, detail)
            : Problem.of(
                CommonProblem.EFFECT_UNKNOWN,
                "The operation failed after it may have taken effect.");
    if (type == CommonProblem.INTERNAL_ERROR) {
      log.error("Operation failed: " + problem.instance(), thrown);
    } else if (!isRetrySafe) {
      log.warnEach("Operation failed and may have taken effect: " + problem.instance(), thrown);
    } else if (OutageSigns.isOfOneStatement(thrown)) {
      log.warnEach("Operation failed: " + problem.instance(), thrown);
    }
    return problem.toResponse();
  }

  /** Whether the transaction timed out: it was rolled back although no statement failed. */
  static boolean isTransactionTimeout(Throwable thrown) {
    boolean rolledBack = false;
    for (Throwable t = thrown; t != null && !t.equals(t.getCause()); t = t.getCause()) {
      if (t instanceof SQLException) {
        return false;
      }
      rolledBack |= t instanceof RollbackException;
    }
    return rolledBack;
  }

  private Response mapHttpException(WebApplicationException thrown) {
    Response original = thrown.getResponse();
    if (original.getEntity() instanceof Problem || original.getStatus() < 400) {
      return original;
    }
    CommonProblem type = CommonProblem.ofStatus(original.getStatus());
    boolean isEffectUnknown = type.retryable() && !effectCheck.isRepeatable(request, thrown);
    if (isEffectUnknown || type == CommonProblem.INTERNAL_ERROR) {
      return failureResponse(type, "The operation failed.", thrown);
    }
    Response problem =
        Problem.of(type, type.description().explanation())
            .withStatus(original.getStatus())
            .toResponse();
    Response.ResponseBuilder response = Response.fromResponse(problem);
    for (String name : COPIED_HEADERS) {
      Object value = original.getHeaders().getFirst(name);
      if (value != null) {
        response.header(name, null).header(name, value);
      }
    }
    return response.build();
  }
}
