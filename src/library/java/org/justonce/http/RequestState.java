package org.justonce.http;

import jakarta.servlet.ServletRequest;
import jakarta.ws.rs.container.ContainerRequestContext;
import java.security.Principal;
import org.justonce.log.CallContext;
import org.justonce.transaction.CommitWatch;

/**
 * The data that the filters share about a request, kept in one request attribute. A field is null
 * until a filter sets it. Only one thread at a time uses the state.
 */
public final class RequestState {

  private static final String ATTRIBUTE = RequestState.class.getName();

  CallContext context;

  /** The caller's tenant; also null when {@link #hasNoTenant}. */
  public String tenant;

  /** Whether authentication has found that the caller belongs to no tenant. */
  public boolean hasNoTenant;

  /** A caller who has no tenant, and is not logged in with the container. */
  public Principal caller;

  /** The body as received, or its hash if the body was written to a file. */
  byte[] body;

  FormRequest form;
  RereadableRequest rereadableRequest;

  /** The database rows that the request is expected to lock. */
  LockedRows lockedRows;

  /** How the operation runs again if its postponed writes are rejected. */
  SecondAttempt secondAttempt;

  /** The commits that the resource method has made; null until it is called. */
  CommitWatch.WatchedOperation operation;

  /** Whether the resource method's changes remain if it fails. */
  EffectCheck.OnFailure onFailure;

  public static RequestState of(ServletRequest request) {
    if (request.getAttribute(ATTRIBUTE) instanceof RequestState existing) {
      return existing;
    }
    RequestState state = new RequestState();
    request.setAttribute(ATTRIBUTE, state);
    return state;
  }

  /** The properties of a JAX-RS request are the attributes of its servlet request. */
  static RequestState of(ContainerRequestContext request) {
    if (request.getProperty(ATTRIBUTE) instanceof RequestState existing) {
      return existing;
    }
    RequestState state = new RequestState();
    request.setProperty(ATTRIBUTE, state);
    return state;
  }
}
