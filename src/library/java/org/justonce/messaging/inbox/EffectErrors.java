package org.justonce.messaging.inbox;

import jakarta.enterprise.context.Dependent;

/**
 * Says whether a message's effect may catch an error of the database and go on. The database may
 * then have rolled back unnoticed, so {@link InboxStore#requireEntry} reads the entry again after
 * each effect, which costs a round trip.
 *
 * <p>The default suits every host. A host whose effects never do that can save the round trip by
 * replacing this bean with an {@code @Alternative}.
 */
@Dependent
public class EffectErrors {

  public boolean mayBeSwallowed() {
    return true;
  }
}
