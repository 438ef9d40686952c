package org.justonce.provider.stripe;

import com.stripe.exception.ApiConnectionException;
import com.stripe.exception.IdempotencyException;
import com.stripe.exception.StripeException;
import com.stripe.net.HttpClient;
import com.stripe.net.HttpHeaders;
import com.stripe.net.StripeRequest;
import com.stripe.net.StripeResponse;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeoutException;
import org.justonce.outbound.OutboundRequest;
import org.justonce.outbound.OutboundResponse;
import org.justonce.provider.ProviderHttp;
import org.justonce.provider.ProviderSettings;
import org.justonce.provider.ProviderSettings.OpenOn;
import org.justonce.provider.ProviderStatusException;
import org.justonce.provider.RejectedByProviderException;
import org.justonce.text.StrictJson;

/** The HTTP client for Stripe's library, which sends through {@link ProviderHttp}. */
final class StripeHttp extends HttpClient {

  /** The error code for an object that the account does not have. */
  static final String RESOURCE_MISSING = "resource_missing";

  private static final int FORBIDDEN = 403;
  private static final int MAX_MESSAGE_LENGTH = 300;

  /** The largest response is a page of events. */
  private static final int MAX_BODY_BYTES = 16 * 1024 * 1024;

  private final ProviderHttp http;
  private final ProviderSettings provider;
  private final List<OpenOn> searchOrder;

  /** The accounts to try, in order, are the API key's own, a Stripe Connect account, or both. */
  StripeHttp(ProviderHttp http, ProviderSettings provider, List<OpenOn> searchOrder) {
    super();
    this.http = http;
    this.provider = provider;
    this.searchOrder = searchOrder;
  }

  /** When there is no response, the cause of the exception says why. */
  @Override
  public StripeResponse request(StripeRequest request) throws ApiConnectionException {
    Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    request.headers().map().forEach((name, values) -> headers.put(name, String.join(",", values)));
    String body = "";
    if (request.content() != null) {
      headers.put("Content-Type", request.content().contentType());
      body = request.content().stringContent();
    }
    headers.put("User-Agent", buildUserAgentString(request));
    URI uri = URI.create(request.url().toString());
    try {
      OutboundResponse response =
          send(new OutboundRequest(request.method().name(), uri, headers, body));
      return new StripeResponse(
          response.statusCode(), HttpHeaders.of(response.headers()), body(response));
    } catch (IOException | TimeoutException | InterruptedException e) {
      throw new ApiConnectionException("no answer", e);
    }
  }

  /** An object counts as missing only if neither Stripe Connect account has it. */
  private OutboundResponse send(OutboundRequest request)
      throws IOException, TimeoutException, InterruptedException {
    OutboundResponse first = sendTo(searchOrder.getFirst(), request);
    boolean mayBeElsewhere = isMissing(first) || first.statusCode() == FORBIDDEN;
    if (searchOrder.size() == 1 || !mayBeElsewhere) {
      return first;
    }
    OutboundResponse second = sendTo(searchOrder.getLast(), request);
    return isMissing(second) ? first : second;
  }

  private OutboundResponse sendTo(OpenOn account, OutboundRequest request)
      throws IOException, TimeoutException, InterruptedException {
    Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    headers.putAll(request.headers());
    if (account == OpenOn.ACCOUNT) {
      headers.put("Stripe-Account", provider.account().orElseThrow());
    }
    return http.send(
        provider,
        new OutboundRequest(request.method(), request.uri(), headers, request.body()),
        MAX_BODY_BYTES);
  }

  private static boolean isMissing(OutboundResponse response) {
    return response.statusCode() / 100 == 4
        && body(response).contains("\"" + RESOURCE_MISSING + "\"");
  }

  /** Replaces an error body that Stripe's library cannot parse, such as a proxy's error page. */
  private static String body(OutboundResponse response) {

    if (response.statusCode() >= 300 && !isStripeError(response.body())) {
      return "{\"error\":{}}";
    }
    return new String(response.body(), StandardCharsets.UTF_8);
  }

  private static boolean isStripeError(byte[] error) {
    try {
      return StrictJson.object(error).get("error") instanceof JsonObject;
    } catch (StrictJson.Malformed e) {
      return false;
    }
  }

  interface StripeCall<T> {
    T run() throws StripeException;
  }

  /** Runs a call, and maps its exceptions for {@link org.justonce.provider.ProviderProtocol}. */
  static <T> T execute(StripeCall<T> call)
      throws IOException, TimeoutException, InterruptedException {
    try {
      return call.run();
    } catch (ApiConnectionException e) {
      if (e.getCause() instanceof TimeoutException timeout) {
        throw timeout;
      }
      if (e.getCause() instanceof InterruptedException interruption) {
        throw interruption;
      }
      throw e.getCause() instanceof IOException cause ? cause : new IOException(e);
    } catch (StripeException e) {
      throw classify(e);
    }
  }

  /** Throws for a definitive rejection, and returns the exception for an unknown outcome. */
  private static IOException classify(StripeException response) {
    int status = response.getStatusCode() == null ? 0 : response.getStatusCode();
    String code = response.getCode();
    if (status >= 500 || response instanceof IdempotencyException) {
      return new ProviderStatusException(status, true);
    }
    // A wrong base URL also returns 404, but without this error code.
    if (RejectedByProviderException.isRejection(status) || RESOURCE_MISSING.equals(code)) {
      throw new RejectedByProviderException(
          code == null ? "http-" + status : code, "Stripe refused: " + errorMessage(response));
    }
    return new ProviderStatusException(status, false);
  }

  /** Stripe's error message, shortened to fit one log line. */
  private static String errorMessage(StripeException response) {
    String message =
        response.getStripeError() == null ? null : response.getStripeError().getMessage();
    String text = Objects.requireNonNullElse(message, "HTTP status " + response.getStatusCode());
    return (text.length() <= MAX_MESSAGE_LENGTH ? text : text.substring(0, MAX_MESSAGE_LENGTH))
        .replaceAll("\\p{Cntrl}", " ");
  }
}
