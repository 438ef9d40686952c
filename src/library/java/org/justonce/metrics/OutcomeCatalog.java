package org.justonce.metrics;

import java.util.List;

/** What one layer counts, so that each count is there from the start. Each layer gives one bean. */
public interface OutcomeCatalog {

  /** All outcomes of the layer. */
  List<? extends Outcome> outcomes();
}
