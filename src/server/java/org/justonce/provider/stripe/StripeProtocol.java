package org.justonce.provider.stripe;

import com.stripe.StripeClient;
import com.stripe.exception.SignatureVerificationException;
import com.stripe.model.Refund;
import com.stripe.model.checkout.Session;
import com.stripe.net.RequestOptions;
import com.stripe.net.Webhook;
import com.stripe.param.RefundCreateParams;
import com.stripe.param.checkout.SessionCreateParams;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.Stream;
import org.justonce.payment.reversal.RefundStatus;
import org.justonce.provider.CheckoutRequest;
import org.justonce.provider.PaymentEventReader;
import org.justonce.provider.ProviderAccountStore;
import org.justonce.provider.ProviderAuthorizations;
import org.justonce.provider.ProviderEventStore;
import org.justonce.provider.ProviderHttp;
import org.justonce.provider.ProviderLookups;
import org.justonce.provider.ProviderPayment;
import org.justonce.provider.ProviderProtocol;
import org.justonce.provider.ProviderRefund;
import org.justonce.provider.ProviderSettings;
import org.justonce.provider.ProviderStatusException;
import org.justonce.provider.WebhookResult;
import org.justonce.refund.RefundRequest;
import org.justonce.sql.StoredInstant;

/**
 * The adapter for Stripe. A payment request opens a Checkout Session, a page at Stripe where the
 * customer pays. A payment's reference is the id of its payment intent, to which refunds and
 * disputes also refer.
 *
 * <p>Source: Stripe, "API Reference", "Idempotent requests" and "Receive Stripe events in your
 * webhook endpoint".
 */
@ApplicationScoped
public class StripeProtocol implements ProviderProtocol {

  /** The metadata keys under which Stripe's objects carry our ids. */
  static final String ORDER_ID = "orderId";

  static final String REFUND_ID = "refundId";

  static final String INSTALLATION = PaymentEventReader.INSTALLATION;

  private static final String SIGNATURE_HEADER = "Stripe-Signature";
  private static final String SECRET_PREFIX = "whsec_";
  private static final String PUBLIC_KEY_PREFIX = "pk_";

  /** The status for a key that was used with other parameters. Any other 400 is a rejection. */
  private static final int KEY_CONFLICT = 400;

  private static final Duration MAX_WAIT_FOR_POLL = Duration.ofMinutes(10);

  private final Map<String, StripeAccounts> accounts = new TreeMap<>();
  private final Map<String, ProviderSettings> settings = new TreeMap<>();
  private long toleranceSeconds;

  private ProviderHttp http;
  private ProviderAccountStore accountStore;

  /** For the container. */
  StripeProtocol() {}

  @Inject
  public StripeProtocol(ProviderHttp http, ProviderAccountStore accountStore) {
    this.http = http;
    this.accountStore = accountStore;
  }

  @Override
  public String type() {
    return "stripe";
  }

  @Override
  public void configure(Collection<ProviderSettings> providers, Duration tolerance) {
    toleranceSeconds = tolerance.toSeconds();
    for (ProviderSettings provider : providers) {
      validateSettings(provider);
      settings.put(provider.name(), provider);
      if (provider.apiKey().isPresent()) {
        accounts.put(provider.name(), new StripeAccounts(http, provider));
      }
    }
  }

  private static void validateSettings(ProviderSettings provider) {
    String apiKeySetting = provider.setting("api-key");
    String secretsSetting = provider.setting("webhook-secrets");
    if (provider.apiKey().filter(key -> key.startsWith(PUBLIC_KEY_PREFIX)).isPresent()) {
      throw new IllegalArgumentException(
          apiKeySetting + " must be a secret key, not the publishable one");
    }
    if (provider.account().isEmpty()
        && provider.openOn().equals(Optional.of(ProviderSettings.OpenOn.ACCOUNT))) {
      throw new IllegalArgumentException(
          provider.setting("account") + " must be set, since open-on is account");
    }
    if (provider.webhookSecrets().isEmpty()) {
      throw new IllegalArgumentException(
          secretsSetting + " must be set: without it no order is ever paid");
    }
    for (String secret : provider.webhookSecrets()) {
      if (!secret.startsWith(SECRET_PREFIX) || secret.equals(SECRET_PREFIX)) {
        throw new IllegalArgumentException(
            secretsSetting + ": a secret must begin with " + SECRET_PREFIX);
      }
    }
  }

  @Override
  public boolean opensPayments(ProviderSettings provider) {
    return provider.apiKey().isPresent();
  }

  @Override
  public boolean reportsReleasesAsRefunds() {
    return true;
  }

  @Override
  public boolean marksPayments() {
    return true;
  }

  @Override
  public boolean needsReturnUrl() {
    return true;
  }

  @Override
  public Optional<String> encodeReturnUrl(String url) {
    return StripeUrl.encode(url);
  }

  @Override
  public ProviderPayment open(ProviderSettings provider, CheckoutRequest request)
      throws IOException, TimeoutException, InterruptedException {
    SessionCreateParams params = StripeSession.of(request);
    RequestOptions options = RequestOptions.builder().setIdempotencyKey(request.key()).build();
    StripeClient client = accounts.get(provider.name()).clientForNewPayments();
    try {
      Session session =
          StripeHttp.execute(() -> client.v1().checkout().sessions().create(params, options));
      return ProviderPayment.read(
          session.getLastResponse().body().getBytes(StandardCharsets.UTF_8));
    } catch (ProviderStatusException e) {
      if (e.status() == KEY_CONFLICT && awaitsPoll(provider.name(), request.begunAt())) {
        // A restore has lost the page of this key. It may be paid, so the attempt must not end yet.
        accountStore.schedulePollNow(provider.name());
        throw new ProviderStatusException(e.status(), false);
      }
      throw e;
    }
  }

  private boolean awaitsPoll(String provider, Instant since) {
    Instant polledAt = accountStore.findOrCreate(provider).reconciledAt();
    return (polledAt == null || polledAt.isBefore(since))
        && StoredInstant.now().isBefore(since.plus(MAX_WAIT_FOR_POLL));
  }

  @Override
  public Optional<ProviderLookups> lookups(ProviderSettings provider) {
    return Optional.ofNullable(accounts.get(provider.name()))
        .map(stripe -> new StripeLookups(stripe, provider));
  }

  @Override
  public Optional<ProviderAuthorizations> authorizations(ProviderSettings provider) {
    return Optional.ofNullable(accounts.get(provider.name()))
        .map(stripe -> new StripeAuthorizations(stripe.clientForExistingPayments(), provider));
  }

  @Override
  public Optional<String> mode(ProviderSettings provider) {
    return modeOfKey(provider);
  }

  static Optional<String> modeOfKey(ProviderSettings provider) {
    return Stream.of("live", "test")
        .filter(mode -> provider.apiKey().orElse("").startsWith("k_" + mode + "_", 1))
        .findFirst();
  }

  @Override
  public Optional<String> referenceError(String providerRef) {
    return providerRef.startsWith("pi_")
        ? Optional.empty()
        : Optional.of(
            "must be the id of the payment intent, which begins with pi_: Stripe reports the money under that");
  }

  @Override
  public ProviderRefund refund(ProviderSettings provider, RefundRequest refund)
      throws IOException, TimeoutException, InterruptedException {
    StripeClient client = accounts.get(provider.name()).clientForExistingPayments();
    RefundCreateParams.Builder params =
        RefundCreateParams.builder()
            .setPaymentIntent(refund.providerRef())
            .setAmount(StripeAmount.fromMinor(refund.amountMinor(), refund.currency()))
            .putMetadata(REFUND_ID, refund.id());
    if (refund.orderId() != null) {
      params.putMetadata(ORDER_ID, refund.orderId());
    }
    String key = provider.keys().ofRefund(refund.id());
    RequestOptions options = RequestOptions.builder().setIdempotencyKey(key).build();
    Refund response =
        StripeHttp.execute(() -> client.v1().refunds().create(params.build(), options));
    return new ProviderRefund(
        Objects.requireNonNull(response.getId(), "the refund has no id"),
        refundStatus(response.getStatus()),
        response.getFailureReason());
  }

  static RefundStatus refundStatus(String status) {
    return switch (status == null ? "" : status) {
      case "succeeded" -> RefundStatus.DONE;
      case "failed", "canceled" -> RefundStatus.FAILED;
      default -> RefundStatus.PENDING;
    };
  }

  @Override
  public WebhookResult readWebhook(
      String provider, Function<String, List<String>> headers, byte[] body) {
    List<String> signature = headers.apply(SIGNATURE_HEADER);
    if (signature.isEmpty()) {
      return new WebhookResult.Rejected(null);
    }
    String event = new String(body, StandardCharsets.UTF_8);
    String header = String.join(",", signature);
    if (!isSigned(provider, event, header, 0)) {
      return new WebhookResult.Rejected(ProviderEventStore.Reason.WRONG_SIGNATURE);
    }
    if (!isSigned(provider, event, header, toleranceSeconds)) {
      return new WebhookResult.Rejected(ProviderEventStore.Reason.WRONG_TIME);
    }
    return StripeEvent.read(event, settings.get(provider));
  }

  /** Whether one of the provider's secrets signed the event. A maximum age of 0 means any age. */
  private boolean isSigned(String provider, String event, String signature, long maxAgeSeconds) {
    boolean signed = false;
    for (String secret : settings.get(provider).webhookSecrets()) {
      try {
        signed |= Webhook.Signature.verifyHeader(event, signature, secret, maxAgeSeconds);
      } catch (SignatureVerificationException | RuntimeException e) {
        // Another secret may match. The library throws unchecked exceptions for a malformed header.
      }
    }
    return signed;
  }
}
