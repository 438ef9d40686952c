package org.justonce.it.operations;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import org.justonce.it.rig.AppServer;

/**
 * Sends fields in HTTP/2 that no HTTP client would send, without TLS.
 *
 * <p>Sources: RFC 9113, sections 3.4 (the preface) and 4.1 (frames); RFC 7541, section 6.2.2
 * (fields as plain text).
 */
final class Http2Wire {

  private static final Duration LONGEST = Duration.ofSeconds(90);
  private static final byte[] PREFACE =
      "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII);

  private static final int DATA = 0;
  private static final int HEADERS = 1;
  private static final int RESET = 3;
  private static final int SETTINGS = 4;
  private static final int END_STREAM = 1;
  private static final int END_HEADERS = 4;

  private Http2Wire() {}

  /**
   * Sends a request without a body.
   *
   * @param fields in their order, those that begin with a colon first; up to 126 characters each
   * @return the body of the answer
   */
  static String answer(AppServer server, Map<String, String> fields) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.setup().httpPort())) {
      socket.setSoTimeout(Math.toIntExact(LONGEST.toMillis()));
      DataOutputStream out = new DataOutputStream(socket.getOutputStream());
      out.write(PREFACE);
      send(out, SETTINGS, 0, 0, new byte[0]);
      send(out, HEADERS, END_STREAM | END_HEADERS, 1, block(fields));
      return body(new DataInputStream(socket.getInputStream()));
    }
  }

  private static void send(DataOutputStream out, int type, int flags, int stream, byte[] payload)
      throws IOException {
    out.writeInt(payload.length << Byte.SIZE | type);
    out.writeByte(flags);
    out.writeInt(stream);
    out.write(payload);
  }

  private static byte[] block(Map<String, String> fields) {
    ByteArrayOutputStream block = new ByteArrayOutputStream();
    fields.forEach(
        (name, value) -> {
          block.write(0);
          for (String text : new String[] {name, value}) {
            block.write(text.length());
            block.writeBytes(text.getBytes(StandardCharsets.ISO_8859_1));
          }
        });
    return block.toByteArray();
  }

  private static String body(DataInputStream in) throws IOException {
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    boolean ended = false;
    while (!ended) {
      int lengthAndType = in.readInt();
      int type = lengthAndType & 0xff;
      int flags = in.readUnsignedByte();
      in.readInt();
      byte[] payload = in.readNBytes(lengthAndType >>> Byte.SIZE);
      if (type == DATA) {
        body.writeBytes(payload);
      }
      ended = type == RESET || (type == DATA || type == HEADERS) && (flags & END_STREAM) != 0;
    }
    return body.toString(StandardCharsets.UTF_8);
  }
}
