package org.justonce.library;

import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.container.ContainerRequestContext;
import java.security.Principal;
import java.util.Optional;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.justonce.idempotency.HostRequest;
import org.justonce.platform.CallerTenant;
import org.justonce.platform.NodeSingleton;

/**
 * Assigns a scope (namespace) to the idempotency keys of callers that have no tenant: one for each
 * principal, and a shared one for anonymous callers. Also detects when an application filter
 * identifies the caller later than library version 1.0.0 required.
 */
@NodeSingleton
class KeyScopes {

  private static final String EARLY_CALLER_ATTRIBUTE = KeyScopes.class.getName();
  private static final String ANONYMOUS_SCOPE = CallerTenant.scopeOf("");

  @Inject private Compatibility compatibility;

  @Inject
  @ConfigProperty(name = "justonce.idempotency.anonymous-keys", defaultValue = "true")
  private boolean allowsAnonymousKeys;

  void beforeDefaultFilters(ContainerRequestContext context, HttpServletRequest request) {
    if (compatibility.isVersion100()) {
      assignScope(context, request);
    }
    request.setAttribute(EARLY_CALLER_ATTRIBUTE, Caller.of(context, request));
  }

  /** Returns the caller, with the scope of its keys. */
  Caller afterAllFilters(ContainerRequestContext context, HttpServletRequest request) {
    Caller earlyCaller = (Caller) request.getAttribute(EARLY_CALLER_ATTRIBUTE);
    boolean replaced =
        earlyCaller == null || earlyCaller.wasReplacedBy(Caller.of(context, request));
    assignScope(context, request);
    Caller caller = Caller.of(context, request);
    if (replaced && compatibility.isVersion100()) {
      Warnings.logOnce(
          "A filter sets the caller too late for the behaviour of 1.0.0, so callers may share their"
              + " keys and get each other's responses. Give it @Priority(Priorities.AUTHENTICATION).");
    } else if (replaced) {
      formerScope(earlyCaller)
          .filter(scope -> !scope.equals(caller.keyScope()))
          .ifPresent(
              scope -> {
                HostRequest.setFormerScope(request, scope);
                Warnings.logOnce(
                    "Callers may be identified later than version 1.0.0 required, so each new key is also looked for where"
                        + " 1.0.0 stored it. When no such keys are left, give your login filter @Priority(Priorities.AUTHENTICATION)."
                        + Compatibility.V1_0_HINT);
              });
    }
    return caller;
  }

  private void assignScope(ContainerRequestContext context, HttpServletRequest request) {
    Principal principal = context.getSecurityContext().getUserPrincipal();
    if (allowsAnonymousKeys || CallerTenant.isNamed(principal)) {
      CallerTenant.setIfUnknown(request, principal);
    }
  }

  /**
   * The scope that version 1.0.0 gave to this caller; empty if it rejected the caller's keys.
   *
   * @param earlyCaller the caller before the application's filters ran; null in an application that
   *     lists its providers without {@link EarlyFilters}
   */
  private Optional<String> formerScope(Caller earlyCaller) {
    Optional<Caller> caller = Optional.ofNullable(earlyCaller);
    return caller
        .map(Caller::keyScope)
        .or(
            () ->
                caller.map(Caller::name).filter(name -> !name.isBlank()).map(CallerTenant::scopeOf))
        .or(() -> allowsAnonymousKeys ? Optional.of(ANONYMOUS_SCOPE) : Optional.empty());
  }
}
