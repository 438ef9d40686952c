package org.justonce.it.rig;

import java.io.IOException;
import java.io.UncheckedIOException;

/** Runs an I/O operation, and rethrows its failure as an {@link UncheckedIOException}. */
public final class UncheckedIo {

  public interface IoSupplier<T> {
    T get() throws IOException;
  }

  public interface IoAction {
    void run() throws IOException;
  }

  private UncheckedIo() {}

  public static <T> T get(IoSupplier<T> operation) {
    try {
      return operation.get();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public static void run(IoAction operation) {
    try {
      operation.run();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
