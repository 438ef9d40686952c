package org.justonce.security;

/**
 * A new key.
 *
 * @param text for its client alone
 */
public record IssuedKey(ApiKeyView key, String text) {

  /** Without the text. */
  @Override
  public String toString() {
    return "IssuedKey[key=" + key + "]";
  }
}
