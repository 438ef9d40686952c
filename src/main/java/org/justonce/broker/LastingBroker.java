package org.justonce.broker;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.justonce.platform.Log;

/**
 * The embedded broker, replaced when it has stopped by itself. Artemis stops when it cannot write,
 * for example to a full disk, and does not start again. A new broker on the same folder has all
 * that the old one had taken, and the clients of both connect to it by themselves.
 */
final class LastingBroker {

  private static final Log LOG = Log.of(LastingBroker.class);

  /** In bytes: what the journal needs next. With less a new broker would soon stop too. */
  private static final long LEAST_ROOM = 32L << 20;

  /** Between starts in a row: Artemis writes many lines about each. */
  private static final Duration FIRST_PAUSE = Duration.ofSeconds(5);

  private static final Duration LONGEST_PAUSE = Duration.ofMinutes(1);

  private final EmbeddedBroker.Settings settings;
  private volatile ArtemisBroker broker;
  private boolean isClosed;
  private Duration pause = Duration.ZERO;
  private long startedAt = System.nanoTime();

  /** Starts the broker; returns when it is ready. */
  LastingBroker(EmbeddedBroker.Settings settings) {
    this.settings = settings;
    this.broker = new ArtemisBroker(settings);
    broker.start();
  }

  /**
   * Starts a new broker if this one has stopped. Returns when one runs.
   *
   * @throws IllegalStateException when none can run yet: the old one does not end, the disk is
   *     full, or brokers stop again and again. The next call tries again
   */
  synchronized void keepRunning() {
    if (isClosed || broker.isRunning()) {
      return;
    }
    require(broker.stop(), "The embedded broker has failed and does not end");
    require(usableSpace() >= LEAST_ROOM, "No room for the embedded broker: its disk is full");
    startAfterPause();
    require(broker.isRunning(), "The embedded broker has not started");
    LOG.warn("The embedded broker had stopped by itself. A new one has taken over its messages");
  }

  /** The pause doubles with each start in a row. */
  private void startAfterPause() {
    long sinceLastStart = System.nanoTime() - startedAt;
    if (sinceLastStart > LONGEST_PAUSE.multipliedBy(2).toNanos()) {
      pause = Duration.ZERO;
    }
    require(sinceLastStart >= pause.toNanos(), "The embedded broker stops again and again");
    pause = pause.isZero() ? FIRST_PAUSE : pause.multipliedBy(2);
    if (pause.compareTo(LONGEST_PAUSE) > 0) {
      pause = LONGEST_PAUSE;
    }
    startedAt = System.nanoTime();
    broker = new ArtemisBroker(settings);
    broker.start();
  }

  private static void require(boolean condition, String otherwise) {
    if (!condition) {
      throw new IllegalStateException(otherwise);
    }
  }

  private long usableSpace() {
    try {
      return Files.getFileStore(Path.of(settings.dataFolder())).getUsableSpace();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Stops the broker for good; what it holds stays on disk. */
  synchronized void close() {
    isClosed = true;
    broker.stop();
  }
}
