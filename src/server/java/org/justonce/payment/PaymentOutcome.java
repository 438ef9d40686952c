package org.justonce.payment;

import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import org.justonce.metrics.Outcome;
import org.justonce.metrics.OutcomeCatalog;

/** What the domain makes of a payment fact, whichever door it came through. */
public enum PaymentOutcome implements Outcome {
  /** It settled its order. */
  APPLIED,
  /** It had settled its order before. */
  ALREADY_PAID,
  /** It was refused, and whoever reported it was told. */
  CONFLICT,
  /** It was refused, and is kept for an operator. */
  UNAPPLIED;

  @Override
  public String layer() {
    return "domain";
  }

  @Override
  public boolean isRepeat() {
    return this == ALREADY_PAID;
  }

  /** All of them. */
  @ApplicationScoped
  static class Catalog implements OutcomeCatalog {

    @Override
    public List<PaymentOutcome> outcomes() {
      return List.of(values());
    }
  }
}
