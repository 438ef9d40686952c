package org.justonce.platform;

import jakarta.servlet.ServletRequest;
import jakarta.ws.rs.container.ContainerRequestContext;
import java.security.Principal;

/**
 * All that this package knows of one request, in one attribute. A field is null until a filter has
 * set it. One thread at a time uses it.
 */
final class RequestState {

  private static final String ATTRIBUTE = RequestState.class.getName();

  CallContext context;

  /** Of the caller; null also when {@link #hasNoTenant}. */
  String tenant;

  /** The authentication has said that the caller belongs to no tenant. */
  boolean hasNoTenant;

  /** A caller without a tenant whom the server does not know. */
  Principal caller;

  /** The body as received, or the hash of one that went to a file. */
  byte[] body;

  FormRequest form;
  ReadRequest read;
  LockedRows lockedRows;

  /** The commits of the operation, once the request has reached it. */
  CommitWatch.Watched operation;

  EffectCheck.OnFailure onFailure;

  static RequestState of(ServletRequest request) {
    if (request.getAttribute(ATTRIBUTE) instanceof RequestState known) {
      return known;
    }
    RequestState state = new RequestState();
    request.setAttribute(ATTRIBUTE, state);
    return state;
  }

  /** The properties of a JAX-RS request are the attributes of its servlet request. */
  static RequestState of(ContainerRequestContext request) {
    if (request.getProperty(ATTRIBUTE) instanceof RequestState known) {
      return known;
    }
    RequestState state = new RequestState();
    request.setProperty(ATTRIBUTE, state);
    return state;
  }
}
