package org.justonce.application.http;

import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.ext.Provider;

/**
 * Keeps answers out of caches: they hold what belongs to one tenant. What was read with an {@code
 * ETag} its caller may keep, and ask whether it still holds. An answer that says something itself
 * is left alone. See RFC 9111, section 5.2.2.
 */
@Provider
@ApplicationScoped
@Priority(Priorities.HEADER_DECORATOR)
public class CachingFilter implements ContainerResponseFilter {

  @Override
  public void filter(ContainerRequestContext request, ContainerResponseContext response) {
    MultivaluedMap<String, Object> headers = response.getHeaders();
    if (!headers.containsKey(HttpHeaders.CACHE_CONTROL)) {
      boolean isAskedAgain =
          request.getMethod().equals(HttpMethod.GET) && headers.containsKey(HttpHeaders.ETAG);
      headers.putSingle(HttpHeaders.CACHE_CONTROL, isAskedAgain ? "private, no-cache" : "no-store");
    }
  }
}
