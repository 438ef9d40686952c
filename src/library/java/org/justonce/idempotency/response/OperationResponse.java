package org.justonce.idempotency.response;

import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.core.HttpHeaders;
import java.util.List;

/**
 * A snapshot of the response from a resource method or exception mapper, taken before the
 * application's response filters run. Its status shows a failure even if a filter later changes
 * every status to 200.
 *
 * @param contentEncoding null for none
 * @param entity null for none
 */
public record OperationResponse(
    int status, List<String> headerNames, String contentEncoding, Object entity) {

  static OperationResponse of(ContainerResponseContext response) {
    return new OperationResponse(
        response.getStatus(),
        List.copyOf(response.getHeaders().keySet()),
        response.getHeaderString(HttpHeaders.CONTENT_ENCODING),
        response.getEntity());
  }
}
