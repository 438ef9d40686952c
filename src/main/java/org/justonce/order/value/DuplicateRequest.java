package org.justonce.order.value;

import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import org.justonce.platform.Outcome;
import org.justonce.platform.OutcomeCatalog;

/** A repeated order, refund or capture that the domain recognized, and did not apply again. */
public enum DuplicateRequest implements Outcome {
  ALREADY_PLACED,
  REFUND_ALREADY_REQUESTED,
  CAPTURE_ALREADY_REQUESTED;

  /** This is separate from the layer {@code domain}, whose counters add up to the payments. */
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
