package org.justonce.library;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.ExceptionMapper;
import jakarta.ws.rs.ext.Providers;
import java.lang.reflect.Method;
import java.util.Set;
import org.justonce.platform.AnswerException;
import org.justonce.platform.Database;
import org.justonce.platform.EffectCheck;
import org.justonce.platform.FailureAnswer;
import org.justonce.platform.Log;
import org.justonce.platform.ProblemException;

/** The protected operation that the request has reached, and who answers when it fails. */
@RequestScoped
class RoutedOperation {

  private static final Log LOG = Log.of(RoutedOperation.class);

  /** What servers answer with when the application has no mapper. */
  private static final Set<String> LAST_RESORTS =
      Set.of(
          "org.jboss.resteasy.core.providerfactory.DefaultExceptionMapper",
          "org.glassfish.jersey.server.DefaultExceptionMapper");

  @Inject private Database database;
  @Inject private EffectCheck effect;

  private HttpServletRequest request;
  private Method method;
  private Providers providers;

  /** Notes that the operation is about to run. */
  void begins(HttpServletRequest request, Method method, Providers providers) {
    this.request = request;
    this.method = method;
    this.providers = providers;
    effect.operationBegins(request);
  }

  /**
   * Whether the operation itself has thrown this, and the application has no answer of its own to
   * it: neither a mapper, nor a status below 500 or an entity in the exception.
   */
  boolean leavesToTheLibrary(Method called, Exception thrown) {
    if (!called.equals(method)) {
      return false;
    }
    if (thrown instanceof WebApplicationException e
        && (e.getResponse().getStatus() < 500 || e.getResponse().hasEntity())) {
      return false;
    }
    for (Throwable t = thrown; t != null && t != t.getCause(); t = t.getCause()) {
      if (t instanceof ProblemException) {
        return true;
      }
      if (isOfTheApplication(providers.getExceptionMapper(t.getClass()))) {
        return false;
      }
    }
    return true;
  }

  private static boolean isOfTheApplication(ExceptionMapper<?> mapper) {
    return mapper != null && !LAST_RESORTS.contains(mapper.getClass().getName());
  }

  /** What to throw in its place. */
  AnswerException answerTo(Exception thrown) {
    Response answer = new FailureAnswer(request, database, effect, LOG).to(thrown);
    return new AnswerException(answer);
  }
}
