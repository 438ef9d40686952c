package org.justonce.security;

import java.time.Instant;
import java.util.List;

/**
 * For whom a key is to be made.
 *
 * @param client the client's name, 1 to 64 characters
 * @param tenant whose orders it works on, 1 to 64 characters; null for an operator
 * @param roles at least one of {@link Roles}, each once
 * @param expiresAt null for never
 * @param maker who gets to see it; null for a setting
 */
public record NewApiKey(
    String client, String tenant, List<String> roles, Instant expiresAt, ApiClient maker) {
  /** One that lasts, and that no caller makes. */
  public NewApiKey(String client, String tenant, List<String> roles) {
    this(client, tenant, roles, null, null);
  }
}
