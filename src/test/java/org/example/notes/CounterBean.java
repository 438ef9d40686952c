package org.example.notes;

import jakarta.ejb.Singleton;

/**
 * An EJB with a final method. A server would reject this bean if the library bound an interceptor
 * to its class.
 */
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
