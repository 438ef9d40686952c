package org.justonce.order;

import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import org.justonce.metrics.Outcome;
import org.justonce.metrics.OutcomeCatalog;

/** The metric outcomes for a repeated order, refund or capture that was not applied again. */
public enum DuplicateRequest implements Outcome {
  ALREADY_PLACED,
  REFUND_ALREADY_REQUESTED,
  CAPTURE_ALREADY_REQUESTED;

  /** The metric's "layer" label. It is not "domain", because that value counts only payments. */
  @Override
  public String layer() {
    return "domain_requests";
  }

  @Override
  public boolean isRepeat() {
    return true;
  }

  /** Lists these outcomes for the metrics. */
  @ApplicationScoped
  static class Catalog implements OutcomeCatalog {
    @Override
    public List<DuplicateRequest> outcomes() {
      return List.of(values());
    }
  }
}
