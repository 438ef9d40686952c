package org.justonce.outbound;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Objects;
import java.util.regex.Pattern;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.io.HttpMessageWriter;
import org.apache.hc.core5.http.io.SessionOutputBuffer;

/**
 * Writes a request's line and headers with one byte for each char. HttpClient's own writer turns
 * the bytes 0x80 to 0x9F into question marks, which would destroy UTF-8 in a forwarded header.
 */
final class RequestHeadWriter implements HttpMessageWriter<ClassicHttpRequest> {

  private static final Pattern ASCII_CONTROL = Pattern.compile("[\\p{Cntrl}&&[^\\t]]");

  @Override
  public void write(ClassicHttpRequest request, SessionOutputBuffer buffer, OutputStream out)
      throws IOException {
    buffer.write(line(request.getMethod() + " " + request.getRequestUri() + " HTTP/1.1"), out);
    for (Header header : request.getHeaders()) {
      buffer.write(line(header.getName() + ": " + Objects.toString(header.getValue(), "")), out);
    }
    buffer.write(line(""), out);
  }

  private static byte[] line(String text) {
    return (ASCII_CONTROL.matcher(text).replaceAll("?") + "\r\n").getBytes(ISO_8859_1);
  }
}
