package org.justonce.host;

import jakarta.annotation.Priority;
import jakarta.enterprise.inject.Alternative;
import jakarta.interceptor.Interceptor;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.justonce.container.NodeSingleton;
import org.justonce.idempotency.servlet.ServletOutputCapture;

/**
 * The server's idempotent operations respond through JAX-RS only, so there is nothing to capture.
 */
@Alternative
@Priority(Interceptor.Priority.APPLICATION)
@NodeSingleton
class NoServletOutputCapture extends ServletOutputCapture {

  @Override
  public HttpServletResponse wrap(HttpServletRequest request, HttpServletResponse response) {
    return response;
  }
}
