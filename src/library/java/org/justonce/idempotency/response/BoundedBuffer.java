package org.justonce.idempotency.response;

import jakarta.ws.rs.ext.WriterInterceptorContext;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;

/** Keeps what is written to it up to a limit, and tells whether there was more. */
public final class BoundedBuffer extends OutputStream {

  private final ByteArrayOutputStream kept = new ByteArrayOutputStream();
  private final int limit;
  private boolean overLimit;

  /** With room for {@code limit} bytes. */
  public BoundedBuffer(int limit) {
    this.limit = limit;
  }

  @Override
  public void write(int b) {
    write(new byte[] {(byte) b}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) {
    if (overLimit || kept.size() + length > limit) {
      overLimit = true;
      return;
    }
    kept.write(bytes, offset, length);
  }

  public boolean isOverLimit() {
    return overLimit;
  }

  public byte[] bytes() {
    return kept.toByteArray();
  }

  /** Lets the remaining interceptors and the writer write the entity into this buffer. */
  public void capture(WriterInterceptorContext context) throws IOException {
    OutputStream wire = context.getOutputStream();
    context.setOutputStream(this);
    try {
      context.proceed();
      // An interceptor may wrap the stream, and count on the server to close it.
      context.getOutputStream().close();
    } finally {
      context.setOutputStream(wire);
    }
  }
}
