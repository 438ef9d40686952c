package org.justonce.security;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.justonce.business.TenantScope;
import org.justonce.platform.FieldError;
import org.justonce.platform.Problem;
import org.justonce.text.Sha256;

/**
 * Makes, replaces and revokes API keys. Whatever is asked for, and by however many at once, a key
 * of an operator remains that lasts, once there has been one.
 */
@ApplicationScoped
@Transactional
public class ApiKeyService {

  private final ApiKeys keys;
  private final Consumer<ApiKeyDisabled> disabled;

  /** For the container. */
  ApiKeyService() {
    this(null, (Consumer<ApiKeyDisabled>) null);
  }

  @Inject
  ApiKeyService(ApiKeys keys, Event<ApiKeyDisabled> disabled) {
    this(keys, (Consumer<ApiKeyDisabled>) disabled::fire);
  }

  /**
   * @param disabled is told of each key that is disabled, in the transaction
   */
  ApiKeyService(ApiKeys keys, Consumer<ApiKeyDisabled> disabled) {
    this.keys = keys;
    this.disabled = disabled;
  }

  /** The key with this id, if there is one. Transaction: required. */
  public Optional<ApiKeyView> find(String id) {
    return keys.find(id).map(ApiKey::view);
  }

  /**
   * A page of keys, newest first.
   *
   * <p>Transaction: required.
   *
   * @param client whose keys; null for all
   * @param tenant of whose clients; all includes those without
   * @param createdAt of the last key of the page before; null for the first page
   * @param id of the last key of the page before; null for the first page
   * @param limit at least 1
   */
  public List<ApiKeyView> list(
      String client, TenantScope tenant, Instant createdAt, String id, int limit) {
    return keys.page(client, tenant, createdAt, id, limit).stream().map(ApiKey::view).toList();
  }

  /** Makes a key, which is taken once the transaction has committed. Transaction: required. */
  public IssuedKey issue(NewApiKey wanted) {
    String text = ApiKeyText.random();
    ApiKey key =
        keys.add(wanted, Sha256.hex(text))
            .orElseThrow(() -> new IllegalStateException("two random keys are equal"));
    return new IssuedKey(key.view(), text);
  }

  /**
   * Makes a key for the same client, and lets the old one stop. Of two rivals one is refused.
   *
   * <p>Transaction: required.
   *
   * @param overlap for how long the old key is still taken, whole seconds; zero for not at all
   * @return {@link KeyChange.Rotated}; or {@link KeyChange.Refused}: 404 {@code api-key-not-found};
   *     409 {@code api-key-state-conflict} when it is disabled or was replaced before; 409 {@code
   *     last-operator-key} when it is the last one of an operator and there is no overlap, since
   *     nobody would have a key if the answer were lost; 422 {@code validation-failed} when it has
   *     a tenant and the role {@code ops}
   */
  public KeyChange.Rotation rotate(String id, Duration overlap) {
    keys.guard();
    ApiKey old = keys.find(id).orElse(null);
    if (old == null) {
      return new KeyChange.Refused(ApiKeyProblem.notFound(id));
    }
    if (old.isDisabled() || old.isReplaced()) {
      return refused(
          ApiKeyProblem.API_KEY_STATE_CONFLICT,
          old.isDisabled() ? "The key is disabled." : "The key has already been replaced.");
    }
    if (old.hasOpsWithTenant()) {
      return new KeyChange.Refused(
          Problem.validation(List.of(new FieldError("tenant", "form", Roles.TENANT_CONFLICT))));
    }
    if (overlap.isZero() && isLastOfOperators(old)) {
      return lastOfOperators();
    }
    IssuedKey successor = issue(old.successor(CurrentCaller.find().orElse(null)));
    if (overlap.isZero()) {
      disable(old);
    } else {
      keys.expire(old, overlap);
    }
    return new KeyChange.Rotated(successor.key(), successor.text(), old.view());
  }

  /**
   * Disables a key: at once on this node when the transaction has committed, within seconds on the
   * others.
   *
   * <p>Transaction: required.
   *
   * @return {@link KeyChange.Revoked}, also when it was disabled before; or {@link
   *     KeyChange.Refused}: 404 {@code api-key-not-found}, 409 {@code last-operator-key}
   */
  public KeyChange.Revocation revoke(String id) {
    keys.guard();
    ApiKey key = keys.find(id).orElse(null);
    if (key == null) {
      return new KeyChange.Refused(ApiKeyProblem.notFound(id));
    }
    if (key.isDisabled()) {
      return new KeyChange.Revoked(key.view(), true);
    }
    if (isLastOfOperators(key)) {
      return lastOfOperators();
    }
    disable(key);
    return new KeyChange.Revoked(key.view(), false);
  }

  /**
   * Takes the text as the key of an operator, unless an operator has one that lasts. Of nodes that
   * do so at once one does.
   *
   * <p>Transaction: required.
   *
   * @param text see {@link ApiKeyText#isUsable}
   * @return the key, or empty when it is not needed
   * @throws IllegalStateException when it is needed, and was somebody's key before
   */
  public Optional<ApiKeyView> bootstrap(NewApiKey wanted, String text) {
    keys.guard();
    if (keys.hasLastingOperators(null)) {
      return Optional.empty();
    }
    ApiKey key =
        keys.add(wanted, Sha256.hex(text))
            .orElseThrow(
                () ->
                    new IllegalStateException(
                        "this key was used before and is disabled or expired; choose another one"));
    return Optional.of(key.view());
  }

  private boolean isLastOfOperators(ApiKey key) {
    return key.isLastingOperators() && !keys.hasLastingOperators(key.id());
  }

  private void disable(ApiKey key) {
    keys.disable(key);
    disabled.accept(new ApiKeyDisabled(key.keyHash()));
  }

  private static KeyChange.Refused lastOfOperators() {
    return refused(
        ApiKeyProblem.LAST_OPERATOR_KEY,
        "No other key with the role 'ops' is enabled without an end date.");
  }

  private static KeyChange.Refused refused(ApiKeyProblem type, String detail) {
    return new KeyChange.Refused(Problem.of(type, detail));
  }
}
