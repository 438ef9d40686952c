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
import org.justonce.platform.AsciiClass;
import org.justonce.platform.CallerTenant;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.Database;
import org.justonce.platform.KeyHeader;
import org.justonce.platform.Log;
import org.justonce.platform.NodeSingleton;
import org.justonce.platform.Problem;
import org.justonce.platform.ProblemResponse;
import org.justonce.platform.ProblemType;
import org.justonce.platform.Sha256;
import org.justonce.platform.StoreFailure;

/**
 * Who calls the API: a Bearer API key or access token on each request tells. No session, no
 * redirect, and cookies mean nothing.
 *
 * <p>Source: RFC 6750, section 2.1 (the header) and section 3 (the challenge).
 */
@NodeSingleton
public class ApiLogin {

  private static final Log LOG = Log.of(ApiLogin.class);

  private static final String BEARER = "Bearer ";
  private static final Pattern JWT = Pattern.compile("eyJ[\\w-]++\\.[\\w-]++\\.[\\w-]*+");
  private static final AsciiClass BLANK = new AsciiClass(" ");

  @Inject private KnownKeys knownKeys;
  @Inject private Database database;
  @Inject private KeyHeader keyHeader;
  @Inject private FailedLogins failedLogins;
  @Inject private SingleSignOn singleSignOn;

  /**
   * The caller, whose tenant is set in the request. Who is not known is answered here: 401 {@code
   * unauthenticated} without a good key, 429 {@code too-many-failed-logins} to an address that has
   * sent many that are not good, 503 when the keys cannot be checked because the store is down
   * (never 401).
   *
   * @return empty when the request is answered
   */
  public Optional<ApiClient> admit(HttpServletRequest request, HttpServletResponse response) {
    String token = bearerToken(Collections.list(request.getHeaders("Authorization")));
    if (token == null) {
      return refuse(
          request,
          response,
          CommonProblem.UNAUTHENTICATED,
          "Send exactly one Authorization header with 'Bearer <api key>'.");
    }
    if (isJwt(token)) {
      return admitByJwt(token, request, response);
    }
    String keyHash = Sha256.hex(token);
    OptionalInt wait = failedLogins.secondsToWait(request.getRemoteAddr(), keyHash);
    if (wait.isPresent()) {
      return refuse(request, response, tooManyFailures(wait.getAsInt()));
    }
    Optional<ApiClient> client;
    try {
      client = knownKeys.client(keyHash);
    } catch (RuntimeException e) {
      if (database.classify(e) == StoreFailure.OTHER) {
        LOG.warn("Cannot check an API key", e);
      }
      return refuse(request, response, unavailable(request), "The API key cannot be checked.");
    }
    if (client.isEmpty()) {
      failedLogins.failed(request.getRemoteAddr(), keyHash);
      return refuse(request, response, CommonProblem.UNAUTHENTICATED, "The API key is not valid.");
    }
    failedLogins.succeeded(keyHash);
    return admitted(request, client.get());
  }

  /** No API key is so long, and no signed token so short. */
  private static boolean isJwt(String token) {
    return !ApiKeyText.isToken(token) && JWT.matcher(token).matches();
  }

  private Optional<ApiClient> admitByJwt(
      String token, HttpServletRequest request, HttpServletResponse response) {
    try {
      return admitted(request, singleSignOn.provider().callerOf(token));
    } catch (SignOnException e) {
      return refuse(request, response, CommonProblem.UNAUTHENTICATED, e.getMessage());
    } catch (IOException e) {
      LOG.trace("Cannot check an access token", e);
      return refuse(
          request,
          response,
          unavailable(request),
          "The access token cannot be checked: its issuer does not respond.");
    }
  }

  private static Optional<ApiClient> admitted(HttpServletRequest request, ApiClient client) {
    CurrentCaller.admit(request, client);
    String tenant = client.tenant();
    if (tenant == null) {
      CallerTenant.setNone(request);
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
    String token = header.substring(BLANK.endOfRun(header, BEARER.length()));
    return ApiKeyText.isToken(token) || isJwt(token) ? token : null;
  }

  /** What changes something is behind the idempotency layer, or may be sent again as it is. */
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

  private Optional<ApiClient> refuse(
      HttpServletRequest request, HttpServletResponse response, ProblemType type, String detail) {
    return refuse(request, response, Problem.of(type, detail));
  }

  private Optional<ApiClient> refuse(
      HttpServletRequest request, HttpServletResponse response, Problem refusal) {
    Problem problem = refusal;
    ProblemType type = problem.type();
    if (keyHeader.isPresent(request)) {
      problem = problem.withKeyAction(type.keyAction());
    }
    if (type.status() == HttpServletResponse.SC_UNAUTHORIZED) {
      response.setHeader("WWW-Authenticate", "Bearer");
    }
    ProblemResponse.write(problem, request, response);
    sendBeforeTheContainerReads(response);
    return Optional.empty();
  }

  /**
   * After a refusal of its own mechanism Open Liberty looks for a user in a header of HTTP's Basic,
   * whatever it was told of the mechanism. If it finds none in it, it fails, which must not become
   * the answer.
   */
  private static void sendBeforeTheContainerReads(HttpServletResponse response) {
    try {
      response.flushBuffer();
    } catch (IOException e) {
      LOG.trace("The caller has closed the connection", e);
    }
  }
}
