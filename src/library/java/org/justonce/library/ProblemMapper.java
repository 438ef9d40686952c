package org.justonce.library;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.ExceptionMapper;
import jakarta.ws.rs.ext.Provider;
import org.justonce.platform.ProblemException;

/** Maps the library's {@link ProblemException} to its response. */
@Provider
@ApplicationScoped
public class ProblemMapper implements ExceptionMapper<ProblemException> {

  @Override
  public Response toResponse(ProblemException thrown) {
    return thrown.problem().toResponse();
  }
}
