package org.justonce.entry;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.ExceptionMapper;
import jakarta.ws.rs.ext.Provider;
import org.justonce.platform.Database;
import org.justonce.platform.EffectCheck;
import org.justonce.platform.FailureAnswer;
import org.justonce.platform.Log;

/**
 * Turns whatever any operation of the application throws into a problem, by {@link FailureAnswer}.
 * That has to know whether the operation was reached, so this is also the last filter before it.
 */
@Provider
@ApplicationScoped
@Priority(Integer.MAX_VALUE)
public class ThrowableMapper implements ExceptionMapper<Throwable>, ContainerRequestFilter {

  private static final Log LOG = Log.of(ThrowableMapper.class);

  @Context private HttpServletRequest request;

  @Inject private Database database;
  @Inject private EffectCheck effect;

  @Override
  public void filter(ContainerRequestContext context) {
    effect.operationBegins(request);
  }

  @Override
  public Response toResponse(Throwable thrown) {
    return new FailureAnswer(request, database, effect, LOG).to(thrown);
  }
}
