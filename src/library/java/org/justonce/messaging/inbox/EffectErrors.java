package org.justonce.messaging.inbox;

import jakarta.enterprise.context.Dependent;

/** Says what the application's effects do with an error of the database. */
@Dependent
public class EffectErrors {

  /**
   * Whether an effect may catch such an error and go on. The inbox then reads its entry again after
   * each effect, which costs a round trip.
   */
  public boolean mayBeSwallowed() {
    return true;
  }
}
