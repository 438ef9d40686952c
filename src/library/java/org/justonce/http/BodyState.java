package org.justonce.http;

import jakarta.servlet.ServletRequest;
import jakarta.ws.rs.container.ContainerRequestContext;

/**
 * What the servlet filters and the JAX-RS filters share about a request's body, which can be read
 * only once. A field is null until a filter sets it. Only one thread at a time uses the state.
 */
final class BodyState {

  private static final String ATTRIBUTE = BodyState.class.getName();

  /** The body as received, or its hash if the body was written to a file. */
  byte[] body;

  FormRequest form;
  RereadableRequest rereadableRequest;

  static BodyState of(ServletRequest request) {
    if (request.getAttribute(ATTRIBUTE) instanceof BodyState existing) {
      return existing;
    }
    BodyState state = new BodyState();
    request.setAttribute(ATTRIBUTE, state);
    return state;
  }

  /** The properties of a JAX-RS request are the attributes of its servlet request. */
  static BodyState of(ContainerRequestContext request) {
    if (request.getProperty(ATTRIBUTE) instanceof BodyState existing) {
      return existing;
    }
    BodyState state = new BodyState();
    request.setProperty(ATTRIBUTE, state);
    return state;
  }
}
