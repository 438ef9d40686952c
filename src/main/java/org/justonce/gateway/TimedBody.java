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
 * The body of a response, which can be read on after a read has timed out. The stream that the HTTP
 * client hands out would close the connection then. The connection returns to the pool only when
 * the response is closed.
 */
record TimedBody(InputStream bytes, HttpClientConnection connection) {

  /** Of the last response that a {@link Recorder} has received in this context. */
  static TimedBody of(HttpContext context) {
    return (TimedBody) context.getAttribute(TimedBody.class.getName());
  }

  /** As {@link InputStream#read(byte[])}, but 0 if nothing comes in time. */
  int read(byte[] buffer, long timeoutMs) throws IOException {
    Timeout usual = connection.getSocketTimeout();
    connection.setSocketTimeout(Timeout.ofMilliseconds(timeoutMs));
    try {
      return bytes.read(buffer);
    } catch (SocketTimeoutException e) {
      return 0;
    } finally {
      connection.setSocketTimeout(usual);
    }
  }

  /** Leaves the body of each response in its context. */
  static final class Recorder extends HttpRequestExecutor {

    @Override
    public ClassicHttpResponse execute(
        ClassicHttpRequest request,
        HttpClientConnection connection,
        HttpResponseInformationCallback informed,
        HttpContext context)
        throws IOException, HttpException {
      ClassicHttpResponse response = super.execute(request, connection, informed, context);
      InputStream bytes =
          response.getEntity() == null
              ? InputStream.nullInputStream()
              : response.getEntity().getContent();
      context.setAttribute(TimedBody.class.getName(), new TimedBody(bytes, connection));
      return response;
    }
  }
}
