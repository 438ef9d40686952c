package org.justonce.broker;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.justonce.platform.Log;

/**
 * Runs the embedded broker, and replaces it when it has stopped by itself. Artemis stops when it
 * cannot write, for example to a full disk, and does not restart. A new broker on the same folder
 * has all messages of the old broker, and clients reconnect by themselves.
 */
final class RestartingBroker {

  private static final Log LOG = Log.of(RestartingBroker.class);

  /** The disk space that Artemis' journal needs. With less, a new broker would soon stop. */
  private static final long MIN_FREE_BYTES = 32L << 20;

  /** Repeated starts are spaced out, because Artemis logs many lines for each. */
  private static final Duration FIRST_BACKOFF = Duration.ofSeconds(5);

  private static final Duration MAX_BACKOFF = Duration.ofMinutes(1);

  private final EmbeddedBroker.Settings settings;
  private volatile ArtemisBroker broker;
  private boolean isClosed;
  private Duration backoff = Duration.ZERO;
  private long startedAtNanos = System.nanoTime();

  /** Starts the broker; returns when it is ready. */
  RestartingBroker(EmbeddedBroker.Settings settings) {
    this.settings = settings;
    this.broker = new ArtemisBroker(settings);
    broker.start();
  }

  /**
   * Starts a new broker if the current one has stopped.
   *
   * @throws IllegalStateException when no broker can run yet: the old broker does not stop, the
   *     disk is full, or the backoff has not elapsed. The next call retries
   */
  synchronized void restartIfStopped() {
    if (isClosed || broker.isRunning()) {
      return;
    }
    require(broker.stop(), "The embedded broker has failed and does not end");
    require(usableSpace() >= MIN_FREE_BYTES, "No room for the embedded broker: its disk is full");
    startNewBroker();
    require(broker.isRunning(), "The embedded broker has not started");
    LOG.warn("The embedded broker had stopped by itself. A new one has taken over its messages");
  }

  /** Throws during the backoff, which doubles with each start up to {@link #MAX_BACKOFF}. */
  private void startNewBroker() {
    long sinceLastStart = System.nanoTime() - startedAtNanos;
    if (sinceLastStart > MAX_BACKOFF.multipliedBy(2).toNanos()) {
      backoff = Duration.ZERO;
    }
    require(sinceLastStart >= backoff.toNanos(), "The embedded broker stops again and again");
    backoff = backoff.isZero() ? FIRST_BACKOFF : backoff.multipliedBy(2);
    if (backoff.compareTo(MAX_BACKOFF) > 0) {
      backoff = MAX_BACKOFF;
    }
    startedAtNanos = System.nanoTime();
    broker = new ArtemisBroker(settings);
    broker.start();
  }

  private static void require(boolean condition, String message) {
    if (!condition) {
      throw new IllegalStateException(message);
    }
  }

  private long usableSpace() {
    try {
      return Files.getFileStore(Path.of(settings.dataFolder())).getUsableSpace();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Stops the broker permanently. Its messages stay on disk. */
  synchronized void close() {
    isClosed = true;
    broker.stop();
  }
}
