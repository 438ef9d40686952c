package org.justonce.library;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.ext.Provider;
import jakarta.ws.rs.ext.ReaderInterceptor;
import jakarta.ws.rs.ext.ReaderInterceptorContext;
import java.io.IOException;
import java.util.Set;
import org.justonce.idempotency.Idempotent;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.ProblemException;

/**
 * Responds with 400 {@code malformed-request} when the JSON body of an idempotent REST method
 * cannot be parsed. The servers would respond with 500, which tells a client to retry.
 */
@Idempotent
@Provider
@ApplicationScoped
public class MalformedJson implements ReaderInterceptor {

  /** The exceptions are matched by name, because a server may lack any of these classes. */
  private static final Set<String> PARSER_EXCEPTIONS =
      Set.of(
          "jakarta.json.JsonException",
          "jakarta.json.bind.JsonbException",
          "com.fasterxml.jackson.core.JsonParseException",
          "com.fasterxml.jackson.databind.exc.MismatchedInputException");

  @Override
  public Object aroundReadFrom(ReaderInterceptorContext context) throws IOException {
    try {
      return context.proceed();
    } catch (IOException | RuntimeException e) {
      if (isParseFailure(e)) {
        throw new ProblemException(
            CommonProblem.MALFORMED_REQUEST, "The body is not the JSON that this operation takes.");
      }
      throw e;
    }
  }

  private static boolean isParseFailure(Throwable thrown) {
    for (Throwable t = thrown; t != null && !t.equals(t.getCause()); t = t.getCause()) {
      if (t instanceof ProblemException) {
        return false;
      }
      for (Class<?> type = t.getClass(); type != null; type = type.getSuperclass()) {
        if (PARSER_EXCEPTIONS.contains(type.getName())) {
          return true;
        }
      }
    }
    return false;
  }
}
