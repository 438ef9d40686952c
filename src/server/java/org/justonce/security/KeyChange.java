package org.justonce.security;

import org.justonce.platform.Problem;

/** How a change to the API keys ended. */
public sealed interface KeyChange {

  /** How a rotation ended. */
  sealed interface Rotation extends KeyChange {}

  /** How a revocation ended. */
  sealed interface Revocation extends KeyChange {}

  /**
   * There is a new key.
   *
   * @param key the new one
   * @param text of the new one, for its client alone
   * @param replaced the one whose place it takes
   */
  record Rotated(ApiKeyView key, String text, ApiKeyView replaced) implements Rotation {

    /** Without the text. */
    @Override
    public String toString() {
      return "Rotated[key=" + key + ", replaced=" + replaced + "]";
    }
  }

  /**
   * The key is disabled.
   *
   * @param before whether it was so before
   */
  record Revoked(ApiKeyView key, boolean before) implements Revocation {}

  /** Nothing was changed. */
  record Refused(Problem problem) implements Rotation, Revocation {}
}
