package org.justonce.security;

import com.nimbusds.jwt.JWT;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import org.justonce.container.NodeSingleton;
import org.justonce.dialect.StoreFailure;
import org.justonce.http.KeyHeader;
import org.justonce.node.http.ProblemResponse;
import org.justonce.platform.CallerTenant;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.Database;
import org.justonce.platform.Log;
import org.justonce.platform.Problem;
import org.justonce.platform.ProblemType;
import org.justonce.text.AsciiClass;
import org.justonce.text.Sha256;
import org.justonce.throttle.FairQueue;

/**
 * Authenticates each API request by its Bearer API key or access token. It uses no sessions,
 * redirects or cookies.
 *
 * <p>Source: RFC 6750, section 2.1 (the header) and section 3 (the challenge).
 */
@NodeSingleton
public class ApiLogin {

  private static final Log LOG = Log.of(ApiLogin.class);

  private static final String BEARER = "Bearer ";
  private static final Pattern JWT = Pattern.compile("eyJ[\\w-]++\\.[\\w-]++\\.[\\w-]*+");
  private static final AsciiClass SPACES = new AsciiClass(" ");

  @Inject private KnownKeys knownKeys;
  @Inject private Database database;
  @Inject private KeyHeader keyHeader;
  @Inject private FailedLogins failedLogins;
  @Inject private SingleSignOn singleSignOn;
  @Inject private SignOnPermits permits;

  /**
   * Authenticates the caller and stores its tenant in the request. Otherwise writes the error: 401
   * {@code unauthenticated} without a valid key, 429 {@code too-many-failed-logins} after many
   * invalid keys from one address, or 503 (never 401) when the database is down.
   *
   * @return the caller, or empty if an error response was written
   */
  public Optional<ApiClient> authenticate(
      HttpServletRequest request, HttpServletResponse response) {
    String token = bearerToken(Collections.list(request.getHeaders("Authorization")));
    if (token == null) {
      return reject(
          request,
          response,
          CommonProblem.UNAUTHENTICATED,
          "Send exactly one Authorization header with 'Bearer <api key>'.");
    }
    if (isJwt(token)) {
      return authenticateJwt(token, request, response);
    }
    String keyHash = Sha256.hex(token);
    OptionalInt waitSeconds = failedLogins.secondsToWait(request.getRemoteAddr(), keyHash);
    if (waitSeconds.isPresent()) {
      return reject(request, response, tooManyFailures(waitSeconds.getAsInt()));
    }
    Optional<ApiClient> client;
    try {
      client = knownKeys.client(keyHash);
    } catch (RuntimeException e) {
      if (database.classify(e) == StoreFailure.OTHER) {
        LOG.warn("Cannot check an API key", e);
      }
      return reject(request, response, unavailable(request), "The API key cannot be checked.");
    }
    if (client.isEmpty()) {
      failedLogins.failed(request.getRemoteAddr(), keyHash);
      return reject(request, response, CommonProblem.UNAUTHENTICATED, "The API key is not valid.");
    }
    failedLogins.succeeded(keyHash);
    return accept(request, client.get());
  }

  /** A signed JWT is always longer than an API key, so the two cannot be confused. */
  private static boolean isJwt(String token) {
    return !ApiKeyText.isToken(token) && JWT.matcher(token).matches();
  }

  private Optional<ApiClient> authenticateJwt(
      String token, HttpServletRequest request, HttpServletResponse response) {
    FairQueue.Permit permit = permits.forTokenCheck().orElse(null);
    if (permit == null) {
      return reject(
          request, response, unavailable(request), "Too many access tokens wait to be checked.");
    }
    try (permit) {
      return accept(request, singleSignOn.provider().callerOf(token));
    } catch (SignOnException e) {
      return reject(request, response, CommonProblem.UNAUTHENTICATED, e.getMessage());
    } catch (IOException e) {
      LOG.trace("Cannot check an access token", e);
      return reject(
          request,
          response,
          unavailable(request),
          "The access token cannot be checked: its issuer does not respond.");
    }
  }

  private static Optional<ApiClient> accept(HttpServletRequest request, ApiClient client) {
    CurrentCaller.attach(request, client);
    String tenant = client.tenant();
    if (tenant == null) {
      CallerTenant.setNone(request);
      CallerTenant.setIfUnknown(request, client::name);
    } else {
      CallerTenant.set(request, tenant);
    }
    return Optional.of(client);
  }

  /** Null unless there is exactly one Authorization header, of the Bearer scheme. */
  static String bearerToken(List<String> headers) {
    if (headers.size() != 1) {
      return null;
    }
    String header = headers.get(0).strip();
    if (!header.regionMatches(true, 0, BEARER, 0, BEARER.length())) {
      return null;
    }
    String token = header.substring(SPACES.endOfRun(header, BEARER.length()));
    return ApiKeyText.isToken(token) || isJwt(token) ? token : null;
  }

  /** The 503 problem type. The type for a write says that it is safe to retry. */
  private static ProblemType unavailable(HttpServletRequest request) {
    return KeyHeader.isSafe(request.getMethod())
        ? CommonProblem.STORE_UNAVAILABLE
        : CommonProblem.IDEMPOTENCY_UNAVAILABLE;
  }

  private static Problem tooManyFailures(int seconds) {
    return Problem.of(
            CommonProblem.TOO_MANY_FAILED_LOGINS,
            "The server checks no API keys from this address for now.")
        .withRetryAfter(seconds);
  }

  private Optional<ApiClient> reject(
      HttpServletRequest request, HttpServletResponse response, ProblemType type, String detail) {
    return reject(request, response, Problem.of(type, detail));
  }

  private Optional<ApiClient> reject(
      HttpServletRequest request, HttpServletResponse response, Problem rejection) {
    Problem problem = rejection;
    ProblemType type = problem.type();
    if (keyHeader.isPresent(request)) {
      problem = problem.withKeyAction(type.keyAction());
    }
    if (type.status() == HttpServletResponse.SC_UNAUTHORIZED) {
      response.setHeader("WWW-Authenticate", "Bearer");
    }
    ProblemResponse.write(problem, request, response);
    commitResponse(response);
    return Optional.empty();
  }

  /**
   * Commits the rejection. Open Liberty would otherwise look for a user in an HTTP Basic header,
   * whatever mechanism is configured, and replace the response with an error if it finds none.
   */
  private static void commitResponse(HttpServletResponse response) {
    try {
      response.flushBuffer();
    } catch (IOException e) {
      LOG.trace("The caller has closed the connection", e);
    }
  }
}
