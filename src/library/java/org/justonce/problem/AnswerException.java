package org.justonce.problem;

import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.Response;

/**
 * Aborts a request with a finished response, as when a commit fails while the first response is
 * being written. JAX-RS sends a {@link WebApplicationException} with an entity as it is. The type
 * lets {@code FailureAnswer} recognise it among the causes of another exception.
 */
public class AnswerException extends WebApplicationException {

  private static final long serialVersionUID = 1L;

  /** Answers with the given response. */
  public AnswerException(Response answer) {
    super(answer);
  }
}
