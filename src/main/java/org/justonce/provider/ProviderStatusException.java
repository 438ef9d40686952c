package org.justonce.provider;

import java.io.IOException;

/** A provider's response that proves neither that a request was done nor that it was not. */
public final class ProviderStatusException extends IOException {

  private static final long serialVersionUID = 1L;

  private final int status;
  private final boolean isStored;

  /** With the HTTP status, and whether the provider repeats it for the same key. */
  public ProviderStatusException(int status, boolean isStored) {
    super("HTTP status " + status + ".");
    this.status = status;
    this.isStored = isStored;
  }

  public int status() {
    return status;
  }

  public boolean isForbidden() {
    return status == 403;
  }

  ProviderOutcome.Cause meaning() {
    if (status == 429) {
      return ProviderOutcome.Cause.RATE_LIMITED;
    }
    if (status == 404) {
      return ProviderOutcome.Cause.OF_ITEM;
    }
    return isStored ? ProviderOutcome.Cause.STORED_FAILURE : ProviderOutcome.Cause.FAILURE;
  }
}
