package org.justonce.provider;

import java.time.Instant;

/**
 * When an event's money moved in the provider's own books, which gives its value date.
 *
 * @param time the best that the event says; null if it says nothing
 * @param lookupRef what {@link ProviderLookups#timeOfMovement} takes, if the event leaves the
 *     business day in doubt; otherwise null
 */
public record MovementTime(Instant time, String lookupRef) {

  public static final MovementTime UNKNOWN = at(null);

  /** A time that needs no lookup. */
  public static MovementTime at(Instant time) {
    return new MovementTime(time, null);
  }

  public boolean isInDoubt() {
    return lookupRef != null;
  }
}
