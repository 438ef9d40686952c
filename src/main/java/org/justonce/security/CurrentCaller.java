package org.justonce.security;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.util.Optional;
import org.justonce.application.TenantScope;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.ProblemException;

/** Who has sent the request to API or console that this thread serves. */
public final class CurrentCaller {
  private static final String ATTRIBUTE = "org.justonce.caller";
  private static final ThreadLocal<ApiClient> CURRENT = new ThreadLocal<>();

  private CurrentCaller() {}

  static void admit(HttpServletRequest request, ApiClient client) {
    request.setAttribute(ATTRIBUTE, client);
  }

  /** Empty on a page that needs no login. */
  public static Optional<ApiClient> of(HttpServletRequest request) {
    return Optional.ofNullable((ApiClient) request.getAttribute(ATTRIBUTE));
  }

  /** Hands the request on, with its caller as the current one. */
  public static void serve(HttpServletRequest request, ServletResponse response, FilterChain chain)
      throws IOException, ServletException {
    CURRENT.set(of(request).orElse(null));
    try {
      chain.doFilter(request, response);
    } finally {
      CURRENT.remove();
    }
  }

  /** Empty for what the application does by itself. */
  public static Optional<ApiClient> find() {
    return Optional.ofNullable(CURRENT.get());
  }

  public static ApiClient get() {
    return find().orElseThrow(() -> new IllegalStateException("nobody is logged in"));
  }

  /** As {@link ApiClient#scope}. */
  public static TenantScope scope() {
    return get().scope();
  }

  /**
   * What to filter by: the wanted tenant, or for null all that the caller sees.
   *
   * @throws ProblemException 403 when the caller is bound to another
   */
  public static TenantScope tenantFilter(String wanted) {
    TenantScope own = scope();
    if (wanted != null && !own.includes(wanted)) {
      throw new ProblemException(
          CommonProblem.FORBIDDEN, "You may see only the tenant " + own.only().orElseThrow() + ".");
    }
    return wanted == null ? own : TenantScope.of(wanted);
  }
}
