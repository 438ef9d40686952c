package org.justonce.security;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.justonce.sql.StoredInstant;

/**
 * A caller's key, as far as it is stored: its hash, and whom it names. It is taken until it is
 * disabled or its time is over; nothing gives it back.
 */
@Entity
@Table(name = "api_key")
public class ApiKey {

  @Id private String id;

  @Column(name = "key_hash")
  private String keyHash;

  private String client;

  private String tenant;

  private String roles;

  @Column(name = "created_at")
  private Instant createdAt;

  @Column(name = "disabled_at")
  private Instant disabledAt;

  @Column(name = "expires_at")
  private Instant expiresAt;

  @Column(name = "planned_end")
  private Instant plannedEnd;

  @Column(name = "created_by")
  private String createdBy;

  /** The {@link ApiClient#person} of its maker; null if the key stands for a person of its own. */
  private String holder;

  /** For JPA. */
  protected ApiKey() {}

  /** The client that the key names. */
  ApiClient client() {
    return new ApiClient(
        client,
        tenant,
        effectiveRoles(),
        holder == null ? ApiClient.personOfClient(client) : holder,
        "API key " + id + (createdBy == null ? "" : ", made by " + createdBy));
  }

  /** Earlier releases stored such keys, and showed them the data of all tenants. */
  boolean hasOpsWithTenant() {
    return Roles.conflictWithTenant(roles(), tenant);
  }

  private Set<String> effectiveRoles() {
    return roles().stream()
        .filter(role -> !Roles.conflictWithTenant(List.of(role), tenant))
        .collect(Collectors.toUnmodifiableSet());
  }

  private List<String> roles() {
    return parseRoles(roles);
  }

  static List<String> parseRoles(String column) {
    return List.of(column.strip().split("\\s*,\\s*"));
  }

  /** What a key for the same client is made of; it lasts as long as this one was to. */
  NewApiKey successor(ApiClient maker) {
    return new NewApiKey(
        client,
        tenant,
        roles(),
        plannedEnd == null
            ? null
            : StoredInstant.now().plus(Duration.between(createdAt, plannedEnd)),
        maker);
  }

  String id() {
    return id;
  }

  String keyHash() {
    return keyHash;
  }

  boolean isDisabled() {
    return disabledAt != null;
  }

  /** Whether it has a successor, and stops by itself. */
  boolean isReplaced() {
    return expiresAt != null && !expiresAt.equals(plannedEnd);
  }

  /**
   * Whether an operator can rely on it: it is one's key, and goes on until somebody disables it.
   */
  boolean isLastingOperators() {
    return !isDisabled() && expiresAt == null && effectiveRoles().contains(Roles.OPS);
  }

  ApiKeyView view() {
    return new ApiKeyView(
        id, client, tenant, roles(), createdAt, disabledAt, expiresAt, isReplaced(), createdBy);
  }
}
