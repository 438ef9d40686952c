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
import java.util.function.Supplier;
import org.justonce.outbound.OutboundRequest;
import org.justonce.outbound.OutboundResponse;
import org.justonce.platform.StrictJson;
import org.justonce.provider.ProviderHttp;
import org.justonce.provider.ProviderSettings;
import org.justonce.provider.ProviderSettings.OpenOn;
import org.justonce.provider.ProviderStatusException;
import org.justonce.provider.RefusedByProviderException;

/** Sends the requests of Stripe's library as those to other providers are sent. */
final class StripeHttp extends HttpClient {

  /** The error code for an object that the account does not have. */
  static final String MISSING = "resource_missing";

  private static final int FORBIDDEN = 403;
  private static final int LONGEST_REASON = 300;

  /** A page of events is the longest. */
  private static final int MAX_BODY_BYTES = 16 * 1024 * 1024;

  private final ProviderHttp http;
  private final ProviderSettings provider;
  private final Supplier<List<OpenOn>> accounts;

  /** {@code accounts} gives the one or two accounts to call, in order. */
  StripeHttp(ProviderHttp http, ProviderSettings provider, Supplier<List<OpenOn>> accounts) {
    super();
    this.http = http;
    this.provider = provider;
    this.accounts = accounts;
  }

  /**
   * Sends a request.
   *
   * @throws ApiConnectionException when there is no answer; its cause says why
   */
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
      OutboundResponse answer =
          send(new OutboundRequest(request.method().name(), uri, headers, body));
      return new StripeResponse(
          answer.statusCode(), HttpHeaders.of(answer.headers()), body(answer));
    } catch (IOException | TimeoutException | InterruptedException e) {
      throw new ApiConnectionException("no answer", e);
    }
  }

  /** An object counts as missing only if each account says so. */
  private OutboundResponse send(OutboundRequest request)
      throws IOException, TimeoutException, InterruptedException {
    List<OpenOn> order = accounts.get();
    OutboundResponse first = sendTo(order.get(0), request);
    boolean mayBeElsewhere = isMissing(first) || first.statusCode() == FORBIDDEN;
    if (order.size() == 1 || !mayBeElsewhere) {
      return first;
    }
    OutboundResponse second = sendTo(order.get(1), request);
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
    return response.statusCode() / 100 == 4 && body(response).contains("\"" + MISSING + "\"");
  }

  /** The library fails on an error that is not in Stripe's form, as when a proxy has answered. */
  private static String body(OutboundResponse answer) {

    if (answer.statusCode() >= 300 && !isStripes(answer.body())) {
      return "{\"error\":{}}";
    }
    return new String(answer.body(), StandardCharsets.UTF_8);
  }

  private static boolean isStripes(byte[] error) {
    try {
      return StrictJson.object(error).get("error") instanceof JsonObject;
    } catch (StrictJson.Malformed e) {
      return false;
    }
  }

  /** A call of Stripe's library. */
  interface Question<T> {
    T ask() throws StripeException;
  }

  /** Its result; its failure is thrown as {@link org.justonce.provider.ProviderProtocol} says. */
  static <T> T answer(Question<T> question)
      throws IOException, TimeoutException, InterruptedException {
    try {
      return question.ask();
    } catch (ApiConnectionException e) {
      if (e.getCause() instanceof TimeoutException timeout) {
        throw timeout;
      }
      if (e.getCause() instanceof InterruptedException interruption) {
        throw interruption;
      }
      throw e.getCause() instanceof IOException lost ? lost : new IOException(e);
    } catch (StripeException e) {
      throw judge(e);
    }
  }

  /** What an answer means that is no success. */
  private static IOException judge(StripeException answer) {
    int status = answer.getStatusCode() == null ? 0 : answer.getStatusCode();
    String code = answer.getCode();
    if (status >= 500 || answer instanceof IdempotencyException) {
      return new ProviderStatusException(status, true);
    }
    // a wrong address says 404 too, but not this
    if (RefusedByProviderException.isMeantBy(status) || MISSING.equals(code)) {
      throw new RefusedByProviderException(
          code == null ? "http-" + status : code, "Stripe refused: " + words(answer));
    }
    return new ProviderStatusException(status, false);
  }

  /** Its sentence, as far as a line of a log goes. */
  private static String words(StripeException answer) {
    String said = answer.getStripeError() == null ? null : answer.getStripeError().getMessage();
    String text = Objects.requireNonNullElse(said, "HTTP status " + answer.getStatusCode());
    return (text.length() <= LONGEST_REASON ? text : text.substring(0, LONGEST_REASON))
        .replaceAll("\\p{Cntrl}", " ");
  }
}
