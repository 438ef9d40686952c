package org.justonce.gateway;

import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.impl.io.HttpRequestExecutor;
import org.apache.hc.core5.http.io.HttpClientConnection;
import org.apache.hc.core5.http.io.HttpResponseInformationCallback;
import org.apache.hc.core5.http.protocol.HttpContext;
import org.apache.hc.core5.util.Timeout;

/**
 * A response body that stays readable after a read times out, whereas the HTTP client's own stream
 * would close the connection. The connection returns to the pool only when the response is closed.
 */
record TimedBody(InputStream bytes, HttpClientConnection connection) {

  /** Returns the body that a {@link Recorder} last saved in the context. */
  static TimedBody of(HttpContext context) {
    return (TimedBody) context.getAttribute(TimedBody.class.getName());
  }

  /** Reads like {@link InputStream#read(byte[])}, but returns 0 on a timeout. */
  int read(byte[] buffer, long timeoutMs) throws IOException {
    Timeout originalTimeout = connection.getSocketTimeout();
    connection.setSocketTimeout(Timeout.ofMilliseconds(timeoutMs));
    try {
      return bytes.read(buffer);
    } catch (SocketTimeoutException e) {
      return 0;
    } finally {
      connection.setSocketTimeout(originalTimeout);
    }
  }

  /** Saves the raw body of each response in the request's context. */
  static final class Recorder extends HttpRequestExecutor {

    @Override
    public ClassicHttpResponse execute(
        ClassicHttpRequest request,
        HttpClientConnection connection,
        HttpResponseInformationCallback callback,
        HttpContext context)
        throws IOException, HttpException {
      ClassicHttpResponse response = super.execute(request, connection, callback, context);
      InputStream bytes =
          response.getEntity() == null
              ? InputStream.nullInputStream()
              : response.getEntity().getContent();
      context.setAttribute(TimedBody.class.getName(), new TimedBody(bytes, connection));
      return response;
    }
  }
}
