package org.justonce.platform;

import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.function.LongConsumer;
import org.eclipse.microprofile.metrics.Metadata;
import org.eclipse.microprofile.metrics.Tag;

/**
 * Where the figures of this node are kept for {@code /metrics}. The same name and tags give the
 * same meter.
 */
public interface Meters {

  /** A counter, shown with {@code _total} behind its name. It takes by how much it grows. */
  LongConsumer counter(Metadata what, Tag... tags);

  /** What the counter stands at. */
  long count(Metadata what, Tag... tags);

  /**
   * A timer, shown with {@code _seconds} behind its name. It takes how long something has lasted.
   */
  Consumer<Duration> timer(Metadata what, Tag... tags);

  /** Shows a figure as it is whenever somebody asks. */
  void gauge(Metadata what, DoubleSupplier figure, Tag... tags);
}
