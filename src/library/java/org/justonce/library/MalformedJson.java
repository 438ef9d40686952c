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
 * Answers 400 {@code malformed-request} when the body of a protected operation is not the JSON that
 * it takes. Servers answer 500, which tells a client to send the same again.
 */
@Idempotent
@Provider
@ApplicationScoped
public class MalformedJson implements ReaderInterceptor {

  /** By name, since a server may lack any of them. */
  private static final Set<String> OF_PARSERS =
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
      if (isOfAParser(e)) {
        throw new ProblemException(
            CommonProblem.MALFORMED_REQUEST, "The body is not the JSON that this operation takes.");
      }
      throw e;
    }
  }

  private static boolean isOfAParser(Throwable thrown) {
    for (Throwable t = thrown; t != null && t != t.getCause(); t = t.getCause()) {
      if (t instanceof ProblemException) {
        return false;
      }
      for (Class<?> type = t.getClass(); type != null; type = type.getSuperclass()) {
        if (OF_PARSERS.contains(type.getName())) {
          return true;
        }
      }
    }
    return false;
  }
}
