package org.example.notes;

import jakarta.ejb.Singleton;

/** An EJB with a final method. It cannot deploy if the idempotency library intercepts it. */
@Singleton
public class CounterBean implements Counter {

  private long last;

  @Override
  public long next() {
    return step();
  }

  protected final long step() {
    return ++last;
  }
}
