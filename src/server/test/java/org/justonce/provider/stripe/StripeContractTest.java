package org.justonce.provider.stripe;

import com.stripe.net.Webhook;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.justonce.outbound.OutboundRequest;
import org.justonce.outbound.OutboundResponse;
import org.justonce.provider.ProviderAccountStore;
import org.justonce.provider.ProviderHttp;
import org.justonce.provider.ProviderProtocol;
import org.justonce.provider.ProviderProtocolContract;
import org.justonce.provider.StandInHttp;
import org.justonce.stripe.StripeApi;
import org.justonce.stripe.StripeLedger;

/** Runs the provider contract tests against the Stripe adapter. */
class StripeContractTest extends ProviderProtocolContract {

  private static final String SECRET = "whsec_of-the-tests";

  private final StripeLedger fakeStripeAccount = new StripeLedger(Instant::now);
  private final StripeApi api = new StripeApi(fakeStripeAccount);

  @Override
  protected ProviderProtocol protocol(ProviderHttp http) {
    return new StripeProtocol(http, new ProviderAccountStore());
  }

  @Override
  protected Map<String, String> settings() {
    return Map.of(
        "url", "http://127.0.0.1:1", "api-key", StripeApi.API_KEY, "webhook-secrets", SECRET);
  }

  @Override
  protected OutboundResponse serve(OutboundRequest request) throws IOException {
    return StandInHttp.toOutboundResponse(
        api.serve(request.method(), request.uri(), request.headers()::get, request.body()));
  }

  @Override
  protected String rejectionBody() {
    return "{\"error\":{\"type\":\"invalid_request_error\"}}";
  }

  @Override
  protected String pay(String pageId) {
    return fakeStripeAccount.pay(pageId);
  }

  @Override
  protected List<JsonObject> takeEvents() {
    return fakeStripeAccount.takeWebhooks();
  }

  @Override
  protected SignedWebhook sign(JsonObject event, Instant at) throws GeneralSecurityException {
    String body = event.toString();
    return new SignedWebhook(
        Map.of(
            "Stripe-Signature",
            Webhook.Signature.generateSignatureHeader(body, SECRET, at.getEpochSecond())),
        body);
  }
}
