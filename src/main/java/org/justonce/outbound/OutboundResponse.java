package org.justonce.outbound;

import java.util.List;
import java.util.Map;

/** A whole response. */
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

  /** By their names in small letters. */
  public Map<String, List<String>> headers() {
    return headers;
  }

  public byte[] body() {
    return body;
  }
}
