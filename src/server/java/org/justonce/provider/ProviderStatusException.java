package org.justonce.provider;

import java.io.IOException;

/** An HTTP error from a provider that leaves it unknown whether the request was carried out. */
public final class ProviderStatusException extends IOException {

  private static final long serialVersionUID = 1L;

  private final int status;
  private final boolean isReplayedForSameKey;

  /** The flag is true if each retry with the same idempotency key will get this error again. */
  public ProviderStatusException(int status, boolean isReplayedForSameKey) {
    super("HTTP status " + status + ".");
    this.status = status;
    this.isReplayedForSameKey = isReplayedForSameKey;
  }

  public int status() {
    return status;
  }

  public boolean isForbidden() {
    return status == 403;
  }

  ProviderOutcome.Cause outcomeCause() {
    if (status == 429) {
      return ProviderOutcome.Cause.RATE_LIMITED;
    }
    if (status == 404) {
      return ProviderOutcome.Cause.ITEM_FAILURE;
    }
    return isReplayedForSameKey
        ? ProviderOutcome.Cause.REPLAYED_FAILURE
        : ProviderOutcome.Cause.FAILURE;
  }
}
