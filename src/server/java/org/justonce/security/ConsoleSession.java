package org.justonce.security;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpSession;
import java.io.Serializable;
import java.net.URI;
import java.time.Instant;
import java.util.Optional;
import org.justonce.platform.Log;
import org.justonce.text.Sha256;

/**
 * The session of an operator in the console. It knows who has signed on, or the hash of the
 * operator's API key, by which the key is looked up again at each request: a key that is revoked
 * ends its sessions as soon as it ends its calls.
 */
@ApplicationScoped
public class ConsoleSession {

  private static final Log LOG = Log.of(ConsoleSession.class);
  private static final String PROOF = "org.justonce.console.proof";
  private static final String SIGN_ON = "single sign-on";

  /** Why nobody is logged in. */
  public enum Refusal {
    /** The key is unknown, or its client is no operator. */
    NOT_AN_OPERATORS_KEY,
    /** Only single sign-on is taken. */
    KEYS_ARE_OFF,
    /** So many keys from this address were not good that others wait; see {@link FailedLogins}. */
    TOO_MANY_FAILED
  }

  @Inject private AuditTrail audit;
  @Inject private SingleSignOn singleSignOn;
  @Inject private KnownKeys knownKeys;
  @Inject private FailedLogins failedLogins;

  /**
   * Logs an operator in: a session of another name takes the place of the one that the browser has
   * brought.
   *
   * @return empty when it is logged in
   * @throws RuntimeException when the store of the keys is down
   */
  public Optional<Refusal> login(HttpServletRequest request, String apiKey) {
    if (!singleSignOn.acceptsApiKeys()) {
      return Optional.of(Refusal.KEYS_ARE_OFF);
    }
    String keyHash = Sha256.hex(apiKey);
    String address = request.getRemoteAddr();
    if (failedLogins.secondsToWait(address, keyHash).isPresent()) {
      return Optional.of(Refusal.TOO_MANY_FAILED);
    }
    Optional<ApiClient> client = knownKeys.client(keyHash);
    if (client.filter(ApiClient::isOperator).isEmpty()) {
      if (client.isEmpty()) {
        failedLogins.failed(address, keyHash);
      }
      note(
          request,
          AuditAction.LOGIN_FAILED,
          client.orElse(null),
          client.isEmpty() ? "The API key is not valid." : "The API key is not an operator's.");
      return Optional.of(Refusal.NOT_AN_OPERATORS_KEY);
    }
    failedLogins.succeeded(keyHash);
    begin(request, client.get(), keyHash);
    return Optional.empty();
  }

  /** The same for somebody whom the identity provider knows. */
  void login(HttpServletRequest request, CodeFlow.Login person) throws SignOnException {
    if (!person.client().isOperator()) {
      throw new SignOnException(
          person.client(),
          "No group of "
              + person.client().name()
              + " has a role for this console. Ask your administrator.");
    }
    begin(request, person.client(), person);
  }

  /** Notes it, as often for each address as a wrong key would be. */
  void signOnFailed(HttpServletRequest request, SignOnException failure) {
    if (failedLogins.secondsToWait(request.getRemoteAddr(), SIGN_ON).isEmpty()) {
      failedLogins.failed(request.getRemoteAddr(), SIGN_ON);
      note(request, AuditAction.LOGIN_FAILED, failure.account(), failure.getMessage());
    }
  }

  private void begin(HttpServletRequest request, ApiClient client, Serializable proof) {
    Optional.ofNullable(request.getSession(false)).ifPresent(HttpSession::invalidate);
    HttpSession session = request.getSession(true);
    request.changeSessionId();
    session.setAttribute(PROOF, proof);
    note(request, AuditAction.LOGGED_IN, client, null);
  }

  /** Ends the session, if there is one. Returns where the one at the identity provider ends. */
  public Optional<URI> logout(HttpServletRequest request) {
    Object proof = proof(request);
    Optional.ofNullable(request.getSession(false)).ifPresent(HttpSession::invalidate);
    CurrentCaller.of(request)
        .ifPresent(client -> note(request, AuditAction.LOGGED_OUT, client, null));
    return proof instanceof CodeFlow.Login person
        ? Optional.ofNullable(person.logoutUri())
        : Optional.empty();
  }

  /**
   * Who is logged in; empty when nobody is, the key is no longer good, or the sign-on is too old.
   *
   * @throws RuntimeException when the store of the keys is down
   */
  Optional<ApiClient> operator(HttpServletRequest request) {
    Object proof = proof(request);
    if (proof instanceof CodeFlow.Login person) {
      return Instant.now().isBefore(person.expiresAt())
          ? Optional.of(person.client())
          : Optional.empty();
    }
    return proof instanceof String keyHash
        ? knownKeys.client(keyHash).filter(ApiClient::isOperator)
        : Optional.empty();
  }

  private static Object proof(HttpServletRequest request) {
    HttpSession session = request.getSession(false);
    return session == null ? null : session.getAttribute(PROOF);
  }

  /**
   * Operators need the console most while the database takes no writes; then the server's log has
   * it.
   */
  private void note(
      HttpServletRequest request, AuditAction action, ApiClient client, String reason) {
    try {
      audit.recordSession(action, client, request.getRemoteAddr(), reason);
    } catch (RuntimeException e) {
      LOG.warn(
          "Not in the audit log: %s of %s from %s%s"
              .formatted(
                  action,
                  client == null ? "somebody" : client.name(),
                  request.getRemoteAddr(),
                  reason == null ? "" : ": " + reason));
      LOG.trace("Cannot write to the audit log", e);
    }
  }
}
