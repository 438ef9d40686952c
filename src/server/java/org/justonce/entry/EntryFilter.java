package org.justonce.entry;

import jakarta.inject.Inject;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.justonce.http.KeyHeader;
import org.justonce.http.RequestContext;
import org.justonce.log.CallContext;
import org.justonce.node.http.AcceptSyntax;
import org.justonce.node.http.ErrorPage;
import org.justonce.node.http.HostSyntax;
import org.justonce.node.http.PathSyntax;
import org.justonce.node.http.ProblemResponse;
import org.justonce.node.transfer.RequestFraming;
import org.justonce.node.transfer.Transfer;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.Problem;
import org.justonce.security.ApiAuthenticationMechanism;
import org.justonce.security.ApiClient;
import org.justonce.security.ApiLogin;
import org.justonce.security.AuthenticatedRequest;
import org.justonce.security.CurrentCaller;

/**
 * Checks the path, authenticates callers of the API, and checks the headers on which routing and
 * the body depend.
 */
public class EntryFilter extends HttpFilter {

  private static final long serialVersionUID = 1L;
  private static final String PRODUCTS = "/api/v1/products/";
  private static final Pattern PARENT_SEGMENT = Pattern.compile("(?i)/(\\.|%2e){2}(/|;|$)");

  @Inject private transient ApiLogin login;
  @Inject private transient KeyHeader idempotencyKeyHeader;

  /** Matches the characters to reject in a path; null on WildFly, which accepts all paths. */
  private Pattern ambiguousPath;

  /**
   * Open Liberty and Payara would reject ambiguous path characters themselves. That is disabled,
   * because the gateway passes paths on as they are sent, and a sku may contain any character.
   * Source: Jakarta Servlet 6.0, section 3.5.2.
   */
  @Override
  public void init() {
    if (!getServletContext().getServerInfo().contains("WildFly")) {
      ambiguousPath = Pattern.compile("(?i)%(23|2e|2f|5c)|\\\\");
    }
  }

  @Override
  protected void doFilter(
      HttpServletRequest request, HttpServletResponse response, FilterChain chain)
      throws IOException, ServletException {
    String path = ApiAuthenticationMechanism.path(request);
    if (ambiguousPath != null
        && ambiguousPath.matcher(request.getRequestURI()).find()
        && !request.getServletPath().equals("/gateway")
        && !isProductPath(request, path)) {
      response.sendError(HttpServletResponse.SC_BAD_REQUEST);
      return;
    }
    ErrorPage.markPathAccepted(request);
    CallContext context = RequestContext.of(request, response, idempotencyKeyHeader);
    if (request.getServletPath().endsWith(".xhtml")
        && !isBelow(path, "/admin")
        && !isBelow(path, "/jakarta.faces.resource")) {
      // Faces, and the server on its way to an error page, would first read a form of any size.
      ProblemResponse.write(
          Problem.of(CommonProblem.NOT_FOUND, "There is no such page."), request, response);
      return;
    }
    boolean isApi = isBelow(path, "/api");
    Optional<HttpServletRequest> admitted =
        context.call(
            () ->
                (isApi ? authenticate(path, request, response) : Optional.of(request))
                    .filter(authenticated -> checkHeaders(authenticated, response, isApi)));
    CurrentCaller.of(request).map(ApiClient::keyScope).ifPresent(Transfer.of(request)::setTenant);
    if (admitted.isPresent() && isApi) {
      CurrentCaller.runChainAsCaller(admitted.get(), response, chain);
    } else if (admitted.isPresent()) {
      chain.doFilter(request, response);
    }
  }

  /**
   * A sku may contain any character. The server applies security to the decoded path, and Jakarta
   * REST routes by the raw path, so both paths must lead to products.
   */
  private static boolean isProductPath(HttpServletRequest request, String path) {
    return path.startsWith(PRODUCTS)
        && request.getRequestURI().startsWith(request.getContextPath() + PRODUCTS)
        && !PARENT_SEGMENT.matcher(request.getRequestURI()).find();
  }

  /**
   * Admits only authenticated callers to the API, even if a resource declares no role. Webhooks are
   * authenticated by their signature, and operators by the container (web.xml). Other callers
   * bypass the container's login, which would double the cost of reading an order.
   *
   * @return empty when the response has been sent
   */
  private Optional<HttpServletRequest> authenticate(
      String path, HttpServletRequest request, HttpServletResponse response) {
    if (isBelow(path, "/api/v1/webhooks")
        || (isBelow(path, "/api/v1/admin") && CurrentCaller.of(request).isPresent())) {
      return Optional.of(request);
    }
    return login
        .authenticate(request, response)
        .map(client -> new AuthenticatedRequest(request, client));
  }

  /**
   * Validates Host, Content-Length, Accept and the path. Responds with 400 and returns false if one
   * is invalid.
   */
  private boolean checkHeaders(
      HttpServletRequest request, HttpServletResponse response, boolean isApi) {
    Problem problem;
    if (!HostSyntax.isValid(request)) {
      problem =
          Problem.of(
              CommonProblem.INVALID_PARAMETER,
              "The request must have exactly one Host header with a valid host name.");
    } else if (!RequestFraming.check(request, response)) {
      problem =
          Problem.of(
              CommonProblem.MALFORMED_REQUEST,
              "Content-Length must be there once, be a plain number, and come without Transfer-Encoding.");
    } else if (isApi
        && !AcceptSyntax.hasValidWeights(String.join(",", values(request, "Accept")))) {
      problem =
          Problem.of(
              CommonProblem.INVALID_PARAMETER,
              "A q value in the Accept header must be between 0 and 1.");
      if (idempotencyKeyHeader.isPresent(request)) {
        problem = problem.withKeyAction(problem.type().keyAction());
      }
    } else if (isApi && !PathSyntax.isUtf8(request.getRequestURI())) {
      problem = Problem.of(CommonProblem.INVALID_PARAMETER, "The path must be encoded as UTF-8.");
    } else {
      return true;
    }
    ProblemResponse.write(problem, request, response);
    return false;
  }

  private static List<String> values(HttpServletRequest request, String header) {
    return Collections.list(request.getHeaders(header));
  }

  private static boolean isBelow(String path, String prefix) {
    return path.startsWith(prefix)
        && (path.length() == prefix.length() || path.charAt(prefix.length()) == '/');
  }
}
