package org.example.notes;

import jakarta.ejb.Singleton;

/** Has a final method: a server refuses such a bean if an interceptor is bound to its class. */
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
