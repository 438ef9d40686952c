package org.justonce.idempotency;

import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.core.HttpHeaders;
import java.util.List;

/**
 * A response as the operation or its exception mapper made it, before the application's usual
 * response filters. Its status says whether the operation has failed, also where a filter gives
 * every response the status 200.
 *
 * @param contentEncoding null for none
 * @param entity null for none
 */
record OperationResponse(
    int status, List<String> headerNames, String contentEncoding, Object entity) {

  static OperationResponse of(ContainerResponseContext response) {
    return new OperationResponse(
        response.getStatus(),
        List.copyOf(response.getHeaders().keySet()),
        response.getHeaderString(HttpHeaders.CONTENT_ENCODING),
        response.getEntity());
  }
}
