package org.example.notes;

import jakarta.ejb.Singleton;

/** An EJB with a final method, which fails to deploy if the library intercepts its class. */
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
