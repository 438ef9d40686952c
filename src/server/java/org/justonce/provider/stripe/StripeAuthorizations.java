package org.justonce.provider.stripe;

import com.stripe.StripeClient;
import com.stripe.model.PaymentIntent;
import com.stripe.net.RequestOptions;
import com.stripe.param.PaymentIntentCaptureParams;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import org.justonce.payment.hold.AuthorizationSnapshot;
import org.justonce.provider.ProviderAuthorizations;
import org.justonce.provider.ProviderSettings;
import org.justonce.provider.RejectedByProviderException;
import org.justonce.provider.WebhookResult;
import org.justonce.text.StrictJson;

/** Captures and cancels payment intents. Source: Stripe, "Place a hold on a payment method". */
record StripeAuthorizations(StripeClient client, ProviderSettings provider)
    implements ProviderAuthorizations {

  /** Stripe's error code for an intent that is already captured or cancelled. */
  private static final String UNEXPECTED_STATE = "payment_intent_unexpected_state";

  @Override
  public Optional<WebhookResult.Verified> capture(AuthorizationSnapshot hold)
      throws IOException, TimeoutException, InterruptedException {
    PaymentIntentCaptureParams params =
        PaymentIntentCaptureParams.builder()
            .setAmountToCapture(StripeAmount.fromMinor(hold.captureMinor(), hold.currency()))
            .build();
    RequestOptions options =
        RequestOptions.builder().setIdempotencyKey(provider.keys().ofCapture(hold)).build();
    try {
      PaymentIntent response =
          StripeHttp.execute(
              () -> client.v1().paymentIntents().capture(hold.providerRef(), params, options));
      JsonObject intent = StrictJson.object(response.getLastResponse().body());
      return Optional.of(intent)
          .filter(result -> result.getString("status").equals("succeeded"))
          .map(
              result ->
                  StripeEvent.ofLookup(
                      StripeEvent.SUCCEEDED, result, Map.of("paymentId", hold.paymentId())));
    } catch (RejectedByProviderException e) {
      if (e.reason().equals(UNEXPECTED_STATE)) {
        throw new IOException("The payment intent cannot be captured in its status.", e);
      }
      throw e;
    } catch (StrictJson.Malformed e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  @Override
  public void release(AuthorizationSnapshot hold)
      throws IOException, TimeoutException, InterruptedException {
    try {
      StripeHttp.execute(() -> client.v1().paymentIntents().cancel(hold.providerRef()));
    } catch (RejectedByProviderException e) {
      if (!e.reason().equals(UNEXPECTED_STATE)) {
        throw e;
      }
    }
  }
}
