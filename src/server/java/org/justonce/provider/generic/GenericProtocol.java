package org.justonce.provider.generic;

import static org.justonce.text.SharedJson.JSON;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonObjectBuilder;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.justonce.log.CallContext;
import org.justonce.node.LoopbackListeners;
import org.justonce.outbound.OutboundRequest;
import org.justonce.outbound.OutboundResponse;
import org.justonce.provider.CheckoutRequest;
import org.justonce.provider.ProviderAuthorizations;
import org.justonce.provider.ProviderEventStore.Reason;
import org.justonce.provider.ProviderHttp;
import org.justonce.provider.ProviderLookups;
import org.justonce.provider.ProviderPayment;
import org.justonce.provider.ProviderProtocol;
import org.justonce.provider.ProviderRefund;
import org.justonce.provider.ProviderSettings;
import org.justonce.provider.ProviderStatusException;
import org.justonce.provider.RejectedByProviderException;
import org.justonce.provider.WebhookResult;
import org.justonce.refund.RefundRequest;
import org.justonce.sql.StoredInstant;
import org.justonce.text.NullableText;

/**
 * The adapter for Justonce's own (generic) protocol, which payment providers implement directly or
 * through a translating service: JSON over HTTP, and webhooks signed as in Standard Webhooks 1.0.
 */
@ApplicationScoped
public class GenericProtocol implements ProviderProtocol {

  private static final String ORDER_REFERENCE = "Justonce-Order-Reference";
  private static final int MAX_BODY_BYTES = 64 * 1024;
  private static final Set<Integer> SUCCESS = Set.of(200, 201);

  private LoopbackListeners loopbackOnlyCheck;
  private ProviderHttp http;

  /** For the container. */
  GenericProtocol() {}

  @Inject
  public GenericProtocol(LoopbackListeners loopbackOnlyCheck, ProviderHttp http) {
    this.loopbackOnlyCheck = loopbackOnlyCheck;
    this.http = http;
  }

  private WebhookVerifier verifier;

  @Override
  public String type() {
    return ProviderSettings.DEFAULT_TYPE;
  }

  @Override
  public void configure(Collection<ProviderSettings> providers, Duration maxSignatureAge) {
    Map<String, List<WebhookSecret>> secrets = new TreeMap<>();
    for (ProviderSettings provider : providers) {
      provider.requireUrlOrSecrets();
      secrets.put(provider.name(), WebhookSecret.parseAll(provider));
    }
    if (secrets.values().stream().flatMap(List::stream).anyMatch(WebhookSecret::isOfDevelopment)) {
      loopbackOnlyCheck.require(
          "A payment provider uses the published development secret (webhook-secrets)",
          "Use another secret");
    }
    verifier = new WebhookVerifier(secrets, maxSignatureAge, StoredInstant::now);
  }

  @Override
  public boolean opensPayments(ProviderSettings provider) {
    return provider.url().isPresent();
  }

  @Override
  public ProviderPayment open(ProviderSettings provider, CheckoutRequest request)
      throws IOException, TimeoutException, InterruptedException {
    Map<String, String> headers = new TreeMap<>(postHeaders(request.key()));
    if (request.orderReference() != null) {
      // It is no field of the body, because a provider may reject unknown fields, and because the
      // retry of an attempt that an earlier release has begun must have the same body.
      headers.put(ORDER_REFERENCE, ProviderHttp.urlEncode(request.orderReference()));
    }
    OutboundRequest call = request(provider, "POST", "/payments", headers, request.body());
    return ProviderPayment.read(successBody(http.send(provider, call, MAX_BODY_BYTES)));
  }

  @Override
  public Optional<ProviderLookups> lookups(ProviderSettings provider) {
    return provider
        .url()
        .filter(url -> provider.hasLookups())
        .map(url -> new GenericLookups(provider, http));
  }

  @Override
  public Optional<ProviderAuthorizations> authorizations(ProviderSettings provider) {
    return provider.url().map(url -> new GenericAuthorizations(provider, http));
  }

  @Override
  public ProviderRefund refund(ProviderSettings provider, RefundRequest refund)
      throws IOException, TimeoutException, InterruptedException {

    JsonObjectBuilder body =
        JSON.createObjectBuilder()
            .add("refundId", refund.id())
            .add("orderId", NullableText.of(refund.orderId()))
            .add("providerRef", refund.providerRef())
            .add("amountMinor", refund.amountMinor())
            .add("currency", refund.currency());
    if (refund.reason() != null) {
      body.add("reason", refund.reason());
    }
    String key = provider.keys().ofRefund(refund.id());
    return ProviderRefund.read(post(http, provider, "/refunds", key, body.build().toString()));
  }

  static byte[] post(
      ProviderHttp http, ProviderSettings provider, String path, String key, String body)
      throws IOException, TimeoutException, InterruptedException {
    OutboundRequest request = request(provider, "POST", path, postHeaders(key), body);
    return successBody(http.send(provider, request, MAX_BODY_BYTES));
  }

  private static Map<String, String> postHeaders(String key) {
    return Map.of("Content-Type", "application/json", "Idempotency-Key", key);
  }

  static OutboundRequest request(
      ProviderSettings provider,
      String method,
      String path,
      Map<String, String> extraHeaders,
      String body) {
    Map<String, String> headers = new TreeMap<>(extraHeaders);
    headers.put("Accept", "application/json");
    CallContext.current().trace().passTo(headers::put);
    provider.apiKey().ifPresent(apiKey -> headers.put("Authorization", "Bearer " + apiKey));
    return new OutboundRequest(
        method, URI.create(provider.url().orElseThrow() + path), headers, body);
  }

  private static byte[] successBody(OutboundResponse response) throws IOException {
    int status = response.statusCode();
    if (RejectedByProviderException.isRejection(status)) {
      throw new RejectedByProviderException(status);
    }
    if (!SUCCESS.contains(status)) {
      throw new ProviderStatusException(status, false);
    }
    return response.body();
  }

  @Override
  public WebhookResult readWebhook(
      String provider, Function<String, List<String>> headers, byte[] body) {
    Optional<WebhookHeaders> signature = WebhookHeaders.read(headers);
    if (signature.isEmpty()) {
      return new WebhookResult.Rejected(null);
    }
    if (verifier.isGenuine(provider, signature.get(), body)) {
      return WebhookResult.Verified.of(signature.get().id(), body);
    }
    if (!verifier.knows(provider)) {
      return new WebhookResult.Rejected(null);
    }
    return new WebhookResult.Rejected(
        verifier.isSigned(provider, signature.get(), body)
            ? Reason.WRONG_TIME
            : Reason.WRONG_SIGNATURE);
  }
}
