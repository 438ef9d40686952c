package org.justonce.admin;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.util.List;
import java.util.Optional;
import org.justonce.security.ApiClient;
import org.justonce.security.ApiKeyService;
import org.justonce.security.ApiKeyView;
import org.justonce.security.AuditAction;
import org.justonce.security.IssuedKey;
import org.justonce.security.KeyChange;
import org.justonce.security.NewApiKey;
import org.justonce.security.Roles;

/**
 * Makes, replaces and revokes API keys, and notes who has done so and why. A new key has an entry
 * of its own, also when it takes another one's place.
 */
@ApplicationScoped
@Transactional
public class AuditedApiKeys {

  /** The client of the key that comes from a setting, and the actor who has made it. */
  private static final String BOOTSTRAP = ApiClient.BOOTSTRAP;

  @Inject private ApiKeyService keys;
  @Inject private AuditLog log;

  /** As {@link ApiKeyService#issue}. Transaction: required; both are in it. */
  public IssuedKey create(CreateApiKey command) {
    IssuedKey issued = keys.issue(command.key());
    log.record(
        command.operator(), AuditAction.API_KEY_CREATED, issued.key().id(), command.reason());
    return issued;
  }

  /** As {@link ApiKeyService#rotate}. Transaction: required; both are in it. */
  public KeyChange.Rotation rotate(String id, RotateApiKey command) {
    KeyChange.Rotation change = keys.rotate(id, command.overlap());
    if (change instanceof KeyChange.Rotated rotated) {
      log.record(command.operator(), AuditAction.API_KEY_ROTATED, id, command.reason());
      log.record(
          command.operator(), AuditAction.API_KEY_CREATED, rotated.key().id(), command.reason());
    }
    return change;
  }

  /**
   * As {@link ApiKeyService#revoke}. Transaction: required; both are in it.
   *
   * @param reason null when none was given
   */
  public KeyChange.Revocation revoke(String id, String reason, String operator) {
    KeyChange.Revocation change = keys.revoke(id);
    if (change instanceof KeyChange.Revoked revoked && !revoked.before()) {
      log.record(operator, AuditAction.API_KEY_REVOKED, id, reason);
    }
    return change;
  }

  /**
   * As {@link ApiKeyService#bootstrap}. Transaction: required; both are in it.
   *
   * @param origin where the text comes from
   */
  Optional<ApiKeyView> bootstrap(String text, String origin) {
    Optional<ApiKeyView> added =
        keys.bootstrap(new NewApiKey(BOOTSTRAP, null, List.of(Roles.OPS)), text);
    added.ifPresent(key -> log.record(BOOTSTRAP, AuditAction.API_KEY_CREATED, key.id(), origin));
    return added;
  }
}
