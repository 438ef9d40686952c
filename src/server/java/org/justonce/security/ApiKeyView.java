package org.justonce.security;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonObject;
import java.time.Instant;
import java.util.List;
import org.justonce.text.NullableText;

/**
 * An API key as operators see it: never its text, nor the hash of it.
 *
 * @param tenant null for an operator
 * @param disabledAt null until it is disabled
 * @param expiresAt when it stops by itself; null when it does not
 * @param createdBy null when that is not known
 */
public record ApiKeyView(
    String id,
    String client,
    String tenant,
    List<String> roles,
    Instant createdAt,
    Instant disabledAt,
    Instant expiresAt,
    boolean isReplaced,
    String createdBy) {

  /** Whether it reads the orders of all tenants. */
  public boolean seesAllTenants() {
    return tenant == null && roles.stream().anyMatch(Roles.OF_OPERATORS::contains);
  }

  /** Whether it has a tenant and the role {@code ops}, which then has no effect. */
  public boolean hasOpsWithTenant() {
    return Roles.conflictWithTenant(roles, tenant);
  }

  /** As the API shows it. */
  public JsonObject json() {
    return JSON.createObjectBuilder()
        .add("id", id)
        .add("client", client)
        .add("tenant", NullableText.of(tenant))
        .add("roles", JSON.createArrayBuilder(roles))
        .add("createdAt", createdAt.toString())
        .add("disabledAt", NullableText.of(disabledAt))
        .add("expiresAt", NullableText.of(expiresAt))
        .add("seesAllTenants", seesAllTenants())
        .add("createdBy", NullableText.of(createdBy))
        .build();
  }
}
