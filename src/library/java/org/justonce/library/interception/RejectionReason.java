package org.justonce.library.interception;

import jakarta.ws.rs.core.Response;
import java.lang.reflect.Method;
import org.justonce.platform.Log;
import org.justonce.platform.Problem;
import org.justonce.problem.AnswerException;

/** Why a request to an idempotent operation is rejected, and what its developer must fix. */
enum RejectionReason {
  NO_FILTER(
      "the idempotency filter has not admitted the request. Let Jakarta REST load services"
          + " (jakarta.ws.rs.loadServices) or register org.justonce.library.LibraryFeature, and run"
          + " the operation on the thread of its request."),
  NO_SERVLET_FILTER(
      "it reads its body from the servlet request, which needs a servlet filter that the server has"
          + " not found. Declare the listener org.justonce.library.WebModuleSetup in web.xml."),
  LATE_LOGIN(
      "its caller or tenant was set after the key was claimed. Set both in a request filter with"
          + " @Priority(Priorities.AUTHENTICATION)."),
  NO_TRANSACTION(
      "it does not share a transaction with its key. Let the container create the resource, as a CDI bean with"
          + " @Transactional or as an EJB, and give it no other transaction type than REQUIRED in ejb-jar.xml.");

  private static final Log LOG = Log.of(RejectionReason.class);

  private final String explanation;

  RejectionReason(String explanation) {
    this.explanation = explanation;
  }

  void log(Method operation) {
    LOG.warn(
        "Rejected a request to %s.%s: %s"
            .formatted(operation.getDeclaringClass().getName(), operation.getName(), explanation));
  }

  /**
   * Logs the reason, and returns the exception that rejects a request before its operation runs.
   * The body is already serialized, because the provider that writes problems may be missing.
   */
  AnswerException reject(Method operation) {
    log(operation);
    Problem problem = LibraryProblem.unsupported();
    return new AnswerException(
        Response.fromResponse(problem.toResponse()).entity(problem.toBytes("")).build());
  }
}
