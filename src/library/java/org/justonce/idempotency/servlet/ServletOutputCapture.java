package org.justonce.idempotency.servlet;

import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpServletResponseWrapper;
import org.justonce.container.NodeSingleton;
import org.justonce.http.KeyHeader;
import org.justonce.idempotency.ResponseRecorder;
import org.justonce.idempotency.replay.StoredHeaders;

/**
 * Captures what an operation writes directly into the servlet response, as {@link ServletOutput}.
 * An application whose idempotent operations never do that supplies an alternative.
 */
@NodeSingleton
public class ServletOutputCapture {

  @Inject private KeyHeader keyHeader;
  @Inject private StoredHeaders storedHeaders;
  @Inject private ResponseRecorder recorder;

  /** Returns the response to pass to the application. */
  public HttpServletResponse wrap(HttpServletRequest request, HttpServletResponse response) {
    if (KeyHeader.isSafe(request.getMethod()) || !keyHeader.isPresent(request)) {
      // Open Liberty gives an injected response the interfaces of the first response that it sees.
      // With those of its own class, a singleton resource would fail for requests with a key.
      return new HttpServletResponseWrapper(response);
    }
    HeldResponse held = new HeldResponse(response, recorder.maxResponseBytes());
    ServletOutput.attachTo(request, held, storedHeaders.names());
    return held;
  }
}
