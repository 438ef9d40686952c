package org.justonce.order.value;

import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import org.justonce.platform.Outcome;
import org.justonce.platform.OutcomeCatalog;

/** A request that the domain has recognized by its reference, so that it took no second effect. */
public enum DuplicateRequest implements Outcome {
  /** An order. */
  ALREADY_PLACED,
  /** A refund. */
  REFUND_ALREADY_REQUESTED,
  /** A capture. */
  CAPTURE_ALREADY_REQUESTED;

  /** Not {@code domain}, whose sum is the number of payments. */
  @Override
  public String layer() {
    return "domain_requests";
  }

  @Override
  public boolean isRepeat() {
    return true;
  }

  /** All of them. */
  @ApplicationScoped
  static class Catalog implements OutcomeCatalog {
    @Override
    public List<DuplicateRequest> outcomes() {
      return List.of(values());
    }
  }
}
