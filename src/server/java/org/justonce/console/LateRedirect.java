package org.justonce.console;

import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpServletResponseWrapper;
import java.io.IOException;

/**
 * A response whose redirect leaves when the request has been served. Faces keeps what the next page
 * is to tell only after it has sent the browser there, which may ask for that page sooner.
 */
final class LateRedirect extends HttpServletResponseWrapper {

  private String location;

  LateRedirect(HttpServletResponse response) {
    super(response);
  }

  @Override
  public void sendRedirect(String to) {
    location = to;
  }

  @Override
  public boolean isCommitted() {
    return location != null || super.isCommitted();
  }

  /** Sends the redirect, if there is one. */
  void send() throws IOException {
    if (location != null) {
      super.sendRedirect(location);
    }
  }
}
