package org.justonce.metrics;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.DoubleSupplier;
import org.eclipse.microprofile.metrics.Metadata;
import org.eclipse.microprofile.metrics.Tag;

/** Shows figures of this node, as they are when somebody asks. */
@ApplicationScoped
public class Figures {

  @Inject private Meters metrics;

  private final ConcurrentMap<String, DoubleSupplier> withoutTags = new ConcurrentHashMap<>();

  /**
   * Shows a figure from now on.
   *
   * @param name with its unit at the end, as {@code justonce_…_seconds}
   * @param description for whoever reads the metrics
   * @param figure answers at once, from memory; {@code NaN} when it is not known
   * @param tags what tells it from others of the same name
   */
  public void show(String name, String description, DoubleSupplier figure, Tag... tags) {
    if (tags.length == 0) {
      withoutTags.put(name, figure);
    }
    metrics.gauge(
        Metadata.builder().withName(name).withDescription(description).build(), figure, tags);
  }

  /**
   * A figure as it is now; {@code NaN} also when none of this name is shown.
   *
   * @param name of one that has no tags
   */
  public double now(String name) {
    return withoutTags.getOrDefault(name, () -> Double.NaN).getAsDouble();
  }
}
