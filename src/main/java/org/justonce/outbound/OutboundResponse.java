package org.justonce.outbound;

import java.util.List;
import java.util.Map;

/** The response to an outbound HTTP request, read fully into memory. */
public final class OutboundResponse {

  private final int status;
  private final Map<String, List<String>> headers;
  private final byte[] body;

  public OutboundResponse(int status, Map<String, List<String>> headers, byte[] body) {
    this.status = status;
    this.headers = headers;
    this.body = body;
  }

  public int statusCode() {
    return status;
  }

  /** The headers, keyed by lower-case name. */
  public Map<String, List<String>> headers() {
    return headers;
  }

  public byte[] body() {
    return body;
  }
}
