package org.justonce.console;

import static java.util.Map.entry;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import org.justonce.inquiry.Owned;
import org.justonce.inquiry.Ownership;
import org.justonce.security.ApiClient;
import org.justonce.security.ConsoleAnswer;
import org.justonce.security.CurrentCaller;
import org.justonce.security.Roles;

/**
 * Which role the pages and forms of the console need. What is not named here is for {@code ops}.
 */
@Named("access")
@ApplicationScoped
public class Access {
  /** All operators may open them. */
  private static final Set<String> LISTS =
      Set.of(
          "index",
          "search",
          "orders",
          "payments",
          "refunds",
          "disputes",
          "approvals",
          "money",
          "money-day");

  /** The same, if what the parameter {@code id} names is their tenant's. */
  private static final Map<String, Owned> DETAILS =
      Map.of(
          "order",
          Owned.CUSTOMER_ORDER,
          "payment",
          Owned.PAYMENT,
          "refund",
          Owned.REFUND,
          "approval",
          Owned.APPROVAL);

  /** The lowest role, by the id of a form on those pages. */
  private static final Map<String, String> FORMS =
      Map.ofEntries(
          entry("session", Roles.VIEWER),
          entry("live", Roles.VIEWER),
          entry("ask", Roles.SUPPORT),
          entry("attempt", Roles.SUPPORT),
          entry("refund", Roles.SUPPORT),
          entry("capture", Roles.SUPPORT),
          entry("cancellation", Roles.SUPPORT),
          entry("split", Roles.FINANCE),
          entry("erasure", Roles.SUPPORT),
          entry("rejection", Roles.SUPPORT),
          entry("payment", Roles.FINANCE),
          entry("candidates", Roles.FINANCE),
          entry("resolution", Roles.FINANCE),
          entry("dismissal", Roles.FINANCE),
          entry("sendBack", Roles.FINANCE),
          entry("return", Roles.FINANCE),
          entry("decision", Roles.FINANCE),
          entry("approval", Roles.FINANCE));

  @Inject private Ownership ownership;

  /** Whether the request may go on; if not, it is answered. */
  boolean admits(HttpServletRequest request, HttpServletResponse response) throws IOException {
    String page = request.getServletPath();
    if (!page.startsWith("/admin/") || page.equals("/admin/login.xhtml")) {
      return true;
    }
    ApiClient caller = CurrentCaller.of(request).orElse(null);
    if (caller == null || !mayOpen(caller, page)) {
      ConsoleAnswer.forbidden(request, response);
      return false;
    }
    Owned rows = DETAILS.get(name(page));
    String id = request.getParameter("id");
    if (!caller.scope().isAll()
        && rows != null
        && id != null
        && !ownership.has(caller.scope(), rows, id)) {
      ConsoleAnswer.page(
          request,
          response,
          HttpServletResponse.SC_NOT_FOUND,
          "Not found",
          "Your tenant has nothing with this id.");
      return false;
    }
    return true;
  }

  static boolean mayOpen(ApiClient caller, String page) {
    return caller.isAtLeast(
        LISTS.contains(name(page)) || DETAILS.containsKey(name(page)) ? Roles.VIEWER : Roles.OPS);
  }

  private static String name(String page) {
    return page.equals("/admin/") ? "index" : page.replaceAll("^/admin/|\\.xhtml$", "");
  }

  static boolean maySend(ApiClient caller, String form) {
    return caller.isAtLeast(FORMS.getOrDefault(form, Roles.OPS));
  }

  public boolean offers(String form) {
    return maySend(CurrentCaller.get(), form);
  }

  public boolean isOps() {
    return CurrentCaller.get().isAtLeast(Roles.OPS);
  }

  /** Null for all. */
  public String getTenant() {
    return CurrentCaller.scope().only().orElse(null);
  }
}
