package org.justonce.library.interception;

import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import org.justonce.platform.Problem;
import org.justonce.platform.ProblemType;
import org.justonce.problem.ProblemCatalog;

/** The RFC 9457 problem type for a REST method that an idempotency key cannot protect. */
enum LibraryProblem implements ProblemType {
  UNSUPPORTED;

  private static final Description DESCRIPTION =
      new Description(
          "idempotency-unsupported",
          500,
          "The operation cannot be protected",
          "The application is set up or written so that a key would not protect this operation, or"
              + " would change what it does. The request had no effect.",
          "Tell the application's developers. Its log says what to change.");

  /** Creates the problem. Use it only for a request that had no effect. */
  static Problem unsupported() {
    return Problem.of(UNSUPPORTED, "The server's log says what to change.");
  }

  @Override
  public Description description() {
    return DESCRIPTION;
  }

  @Override
  public boolean retryable() {
    return false;
  }

  /** Gives this problem type its documentation page. */
  @ApplicationScoped
  static class Catalog implements ProblemCatalog {
    @Override
    public List<LibraryProblem> types() {
      return List.of(values());
    }
  }
}
