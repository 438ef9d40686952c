package org.justonce.provider.generic;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonObject;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import org.justonce.node.json.RequestDocument;
import org.justonce.payment.hold.AuthorizationSnapshot;
import org.justonce.provider.PaymentEventReader;
import org.justonce.provider.ProviderAuthorizations;
import org.justonce.provider.ProviderHttp;
import org.justonce.provider.ProviderPayment;
import org.justonce.provider.ProviderSettings;
import org.justonce.provider.RejectedByProviderException;
import org.justonce.provider.WebhookResult;

/** Captures and releases authorization holds through Justonce's provider-neutral HTTP protocol. */
record GenericAuthorizations(ProviderSettings provider, ProviderHttp http)
    implements ProviderAuthorizations {

  @Override
  public Optional<WebhookResult.Verified> capture(AuthorizationSnapshot hold)
      throws IOException, TimeoutException, InterruptedException {
    JsonObject body =
        JSON.createObjectBuilder()
            .add("amountMinor", hold.captureMinor())
            .add("currency", hold.currency())
            .build();
    String path = "/payments/" + ProviderHttp.urlEncode(hold.paymentId()) + "/capture";
    RequestDocument response =
        ProviderPayment.document(
            GenericProtocol.post(
                http, provider, path, provider.keys().ofCapture(hold), body.toString()));
    return switch (GenericLookups.status(response)) {
      case "done" ->
          Optional.of(GenericLookups.settledEvent(hold.orderId(), hold.paymentId(), response));
      case "pending" -> Optional.empty();
      case "failed" ->
          throw new RejectedByProviderException(
              Objects.requireNonNullElse(
                  PaymentEventReader.code(response.optionalText("reason")), "failed"),
              "The capture has failed.");
      default -> throw new IOException("status must be done, pending or failed.");
    };
  }

  @Override
  public void release(AuthorizationSnapshot hold)
      throws IOException, TimeoutException, InterruptedException {
    if (!new GenericLookups(provider, http).cancel(hold.paymentId())) {
      throw new RejectedByProviderException(
          "unsupported", "The provider does not release the hold.");
    }
  }
}
