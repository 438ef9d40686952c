package org.justonce.platform;

import jakarta.servlet.http.HttpServletRequest;
import java.security.Principal;
import java.util.regex.Pattern;
import org.justonce.log.CallContext;
import org.justonce.text.Sha256;

/**
 * The tenant of the authenticated caller, and the scope of its keys: the authentication sets it,
 * the modules that must not know how callers authenticate read it.
 *
 * <p>An application whose authentication knows no tenants sets none: each caller then is a tenant
 * of its own, known by the name of its principal.
 */
public final class CallerTenant {

  private static final int MAX_LENGTH = 64;

  /** Keeps callers apart from tenants that an authentication has set. */
  private static final String OF_PRINCIPAL = "user:";

  /** What {@link #scopeOf} makes of a long name. */
  private static final Pattern OF_LONG_PRINCIPAL = Pattern.compile("[0-9a-f]{64}");

  private static final String ATTRIBUTE = CallerTenant.class.getName();

  /** What authentication has found. A request has none of these until it is authenticated. */
  private sealed interface Membership {}

  private record Tenant(String name) implements Membership {}

  /**
   * The caller belongs to no tenant.
   *
   * @param caller null unless JAX-RS has a principal for the caller
   */
  private record NoTenant(Principal caller) implements Membership {}

  private CallerTenant() {}

  /**
   * Sets the tenant of the caller.
   *
   * @param tenant 1 to 64 characters
   * @throws IllegalArgumentException when it is empty or longer
   */
  public static void set(HttpServletRequest request, String tenant) {
    if (tenant.isEmpty() || tenant.length() > MAX_LENGTH) {
      throw new IllegalArgumentException("a tenant has 1 to 64 characters: " + tenant);
    }
    request.setAttribute(ATTRIBUTE, new Tenant(tenant));
    CallContext.current().tenant(tenant);
  }

  /** Says that the caller belongs to no tenant, whoever it is; its keys are its own. */
  public static void setNone(HttpServletRequest request) {
    request.setAttribute(ATTRIBUTE, new NoTenant(null));
  }

  private static Membership membership(HttpServletRequest request) {
    return (Membership) request.getAttribute(ATTRIBUTE);
  }

  /**
   * Gives a tenant to a caller for whom the application has set none. The library calls this before
   * an idempotent operation, so there even an anonymous caller has a {@link #keyScope}, and gets no
   * 403.
   *
   * @param principal of the JAX-RS security context, which a filter may have set. It wins over the
   *     servlet request's; null for none. All callers without any principal share one tenant
   */
  public static void setIfUnknown(HttpServletRequest request, Principal principal) {
    Membership known = membership(request);
    if (known instanceof NoTenant && isNamed(principal)) {
      request.setAttribute(ATTRIBUTE, new NoTenant(principal));
    }
    if (known != null) {
      return;
    }
    if (isNamed(principal)) {
      set(request, scopeOf(principal.getName()));
    } else if (!isNamed(request.getUserPrincipal())) {
      set(request, scopeOf(""));
    }
  }

  /** Whether it stands for somebody. */
  public static boolean isNamed(Principal caller) {
    return caller != null && caller.getName() != null && !caller.getName().isBlank();
  }

  /**
   * The tenant, 1 to 64 characters: what was set, else one that stands for the caller's principal
   * alone.
   *
   * @throws ProblemException 403 {@code forbidden} when the caller belongs to no tenant: it was
   *     said so, or nothing was set and nobody is logged in
   */
  public static String require(HttpServletRequest request) {
    if (membership(request) instanceof NoTenant) {
      throw noTenant();
    }
    return keyScope(request);
  }

  /**
   * The scope of the caller's keys, 1 to 64 characters: its tenant; for one that belongs to none,
   * the caller alone, known by its principal. So whoever may call an operation may send a key with
   * it.
   *
   * @throws ProblemException 403 {@code forbidden} when nothing was set and nobody is logged in
   */
  public static String keyScope(HttpServletRequest request) {
    Membership known = membership(request);
    if (known instanceof Tenant(String name)) {
      return name;
    }
    Principal caller =
        known instanceof NoTenant(Principal named) && named != null
            ? named
            : request.getUserPrincipal();
    if (!isNamed(caller)) {
      throw noTenant();
    }
    return scopeOf(caller.getName());
  }

  /**
   * Whether the name stands for callers without a tenant: a tenant that was called so could share
   * its keys with one of them.
   */
  public static boolean isReserved(String tenant) {
    return tenant.startsWith(OF_PRINCIPAL) || OF_LONG_PRINCIPAL.matcher(tenant).matches();
  }

  private static ProblemException noTenant() {
    return new ProblemException(CommonProblem.FORBIDDEN, "The caller has no tenant.");
  }

  /**
   * The scope of the keys of a caller that belongs to no tenant. The hash of a long name cannot be
   * met by a short one: it has no prefix.
   */
  public static String scopeOf(String principal) {
    String tenant = OF_PRINCIPAL + principal;
    return tenant.length() <= MAX_LENGTH ? tenant : Sha256.hex(principal);
  }
}
