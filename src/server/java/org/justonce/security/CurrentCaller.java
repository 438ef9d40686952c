package org.justonce.security;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.util.Optional;
import org.justonce.business.TenantScope;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.ProblemException;

/** The authenticated caller of the API or console request that the current thread serves. */
public final class CurrentCaller {
  private static final String ATTRIBUTE = "org.justonce.caller";
  private static final ThreadLocal<ApiClient> CURRENT = new ThreadLocal<>();

  private CurrentCaller() {}

  static void attach(HttpServletRequest request, ApiClient client) {
    request.setAttribute(ATTRIBUTE, client);
  }

  /** Returns the caller of the request; empty on a page that needs no login. */
  public static Optional<ApiClient> of(HttpServletRequest request) {
    return Optional.ofNullable((ApiClient) request.getAttribute(ATTRIBUTE));
  }

  /** Runs the filter chain with the request's caller bound to the current thread. */
  public static void runChainAsCaller(
      HttpServletRequest request, ServletResponse response, FilterChain chain)
      throws IOException, ServletException {
    CURRENT.set(of(request).orElse(null));
    try {
      chain.doFilter(request, response);
    } finally {
      CURRENT.remove();
    }
  }

  /** Returns the current caller; empty in background work. */
  public static Optional<ApiClient> find() {
    return Optional.ofNullable(CURRENT.get());
  }

  public static ApiClient get() {
    return find().orElseThrow(() -> new IllegalStateException("nobody is logged in"));
  }

  /** Returns the name of the caller, as the audit log has it. */
  public static String name() {
    return get().name();
  }

  /** The tenants that the current caller may see. */
  public static TenantScope scope() {
    return get().scope();
  }

  /**
   * The scope for a query: the requested tenant or, for null, all tenants that the caller may see.
   *
   * @throws ProblemException 403 if the caller is bound to another tenant
   */
  public static TenantScope tenantFilter(String requestedTenant) {
    TenantScope callerScope = scope();
    if (requestedTenant != null && !callerScope.includes(requestedTenant)) {
      throw new ProblemException(
          CommonProblem.FORBIDDEN,
          "You may see only the tenant " + callerScope.singleTenant().orElseThrow() + ".");
    }
    return requestedTenant == null ? callerScope : TenantScope.of(requestedTenant);
  }
}
