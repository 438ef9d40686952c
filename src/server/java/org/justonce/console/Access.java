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
import org.justonce.accounting.ownership.TenantTable;
import org.justonce.inquiry.Ownership;
import org.justonce.security.ApiClient;
import org.justonce.security.ConsoleAnswer;
import org.justonce.security.CurrentCaller;
import org.justonce.security.Roles;

/** Decides which roles may use each console page and form. Unlisted ones need {@code ops}. */
@Named("access")
@ApplicationScoped
public class Access {
  /** The pages that every operator may open. */
  private static final Set<String> VIEWER_PAGES =
      Set.of(
          "index",
          "search",
          "orders",
          "payments",
          "refunds",
          "disputes",
          "approvals",
          "money",
          "money-day",
          "statement",
          "journal");

  /** The pages that every operator may open if the {@code id} parameter is within their tenant. */
  private static final Map<String, TenantTable> DETAIL_PAGES =
      Map.of(
          "order",
          TenantTable.CUSTOMER_ORDER,
          "payment",
          TenantTable.PAYMENT,
          "refund",
          TenantTable.REFUND,
          "approval",
          TenantTable.APPROVAL);

  /** The lowest role that may submit a form, by form id. */
  private static final Map<String, String> ROLE_BY_FORM =
      Map.ofEntries(
          entry("session", Roles.VIEWER),
          entry("live", Roles.VIEWER), // Refreshes the page automatically.
          entry("ask", Roles.SUPPORT), // Looks up an order's payments at the provider.
          entry("attempt", Roles.SUPPORT),
          entry("refund", Roles.SUPPORT),
          entry("capture", Roles.SUPPORT),
          entry("cancellation", Roles.SUPPORT),
          entry("split", Roles.FINANCE),
          entry("move", Roles.FINANCE),
          entry("reopening", Roles.FINANCE),
          entry("merge", Roles.FINANCE),
          entry("assignment", Roles.FINANCE),
          entry("writeOff", Roles.FINANCE),
          entry("erasure", Roles.SUPPORT),
          entry("rejection", Roles.SUPPORT),
          entry("payment", Roles.FINANCE),
          entry("candidates", Roles.FINANCE), // Applies a payment to a suggested order.
          entry("resolution", Roles.FINANCE),
          entry("dismissal", Roles.FINANCE),
          entry("sendBack", Roles.FINANCE), // Refunds a payment through the provider.
          entry("return", Roles.FINANCE), // Marks a payment as refunded.
          entry("decision", Roles.FINANCE), // Records the result of a refund.
          entry("takeBack", Roles.FINANCE), // Takes the record of a refund back.
          entry("approval", Roles.FINANCE));

  @Inject private Ownership tenantOwnership;

  /** Returns true if the request is allowed. Otherwise sends a 403 or 404 page. */
  boolean authorize(HttpServletRequest request, HttpServletResponse response) throws IOException {
    String page = request.getServletPath();
    if (!page.startsWith("/admin/") || page.equals("/admin/login.xhtml")) {
      return true;
    }
    ApiClient caller = CurrentCaller.of(request).orElse(null);
    if (caller == null || !mayOpen(caller, page)) {
      ConsoleAnswer.forbidden(request, response);
      return false;
    }
    TenantTable rowType = DETAIL_PAGES.get(pageName(page));
    String id = request.getParameter("id");
    if (!caller.scope().isAll()
        && rowType != null
        && id != null
        && !tenantOwnership.owns(caller.scope(), rowType, id)) {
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
        VIEWER_PAGES.contains(pageName(page)) || DETAIL_PAGES.containsKey(pageName(page))
            ? Roles.VIEWER
            : Roles.OPS);
  }

  private static String pageName(String page) {
    return page.equals("/admin/") ? "index" : page.replaceAll("^/admin/|\\.xhtml$", "");
  }

  static boolean maySubmit(ApiClient caller, String form) {
    return caller.isAtLeast(ROLE_BY_FORM.getOrDefault(form, Roles.OPS));
  }

  public boolean allowsForm(String form) {
    return maySubmit(CurrentCaller.get(), form);
  }

  public boolean isOps() {
    return CurrentCaller.get().isAtLeast(Roles.OPS);
  }

  /** Returns the operator's tenant, or null if the operator may see all tenants. */
  public String getTenant() {
    return CurrentCaller.scope().singleTenant().orElse(null);
  }
}
