package org.justonce.provider;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.outbound.OutboundRequest;
import org.justonce.outbound.OutboundResponse;
import org.justonce.payment.PaymentFact;
import org.justonce.payment.reversal.PaymentReversalFact;
import org.justonce.payment.reversal.RefundStatus;
import org.justonce.refund.RefundRequest;

/** The tests that every {@link ProviderProtocol} must pass. A subclass fakes the provider. */
public abstract class ProviderProtocolContract {

  protected static final String PROVIDER_NAME = "tested";

  private static final String ORDER = "0190b5a0-0000-7000-8000-000000000001";
  private static final int AMOUNT_MINOR = 1300;

  /** A webhook as the provider sends it. */
  public record SignedWebhook(Map<String, String> headers, String body) {}

  private final CheckoutRequest checkout = checkoutRequest("key-1");

  /** A response that replaces the fake provider's; status 0 simulates a broken connection. */
  private Optional<OutboundResponse> responseOverride = Optional.empty();

  private PaymentProvider provider;

  /** Creates the adapter under test, which must send through this client. */
  protected abstract ProviderProtocol protocol(ProviderHttp http);

  /** The provider's settings, such as {@code url}, without their prefix. */
  protected abstract Map<String, String> settings();

  /** Passes a request to the fake provider, and returns the response. */
  protected abstract OutboundResponse serve(OutboundRequest request) throws IOException;

  /** The JSON with which the provider rejects a request, under status 400. */
  protected abstract String rejectionBody();

  /** Whether a signature covers the time of its delivery. */
  protected boolean signsTimestamp() {
    return true;
  }

  /** Pays on the provider's hosted checkout page, and returns the payment's reference. */
  protected abstract String pay(String pageId);

  /** Completes pending refunds, and returns the fake provider's events since the last call. */
  protected abstract List<JsonObject> takeEvents();

  /** The webhook of an event, signed at this time with a secret of {@link #settings}. */
  protected abstract SignedWebhook sign(JsonObject event, Instant at)
      throws GeneralSecurityException;

  /** Whether refund reports include our refund id. Only some providers return it. */
  protected boolean echoesRefundId() {
    return true;
  }

  @BeforeEach
  void configure() {
    ProviderProtocol protocol =
        protocol(
            new ProviderHttp() {
              @Override
              public OutboundResponse send(
                  ProviderSettings to, OutboundRequest request, int maxBytes) throws IOException {
                OutboundResponse response = responseOverride.orElse(serve(request));
                if (response.statusCode() == 0) {
                  throw new IOException("connection reset");
                }
                return response;
              }
            });
    Map<String, String> settings = new TreeMap<>(settings());
    settings.put("type", protocol.type());
    ProviderSettings parsedSettings =
        ProviderSettings.read(
            PROVIDER_NAME,
            name -> Optional.ofNullable(settings.get(name.substring(name.lastIndexOf('.') + 1))),
            Set.of(protocol.type()));
    protocol.configure(List.of(parsedSettings), Duration.ofMinutes(5));
    provider = new PaymentProvider(parsedSettings, protocol);
  }

  @Test
  void oneIdempotencyKeyOpensOneCheckoutPageEvenIfAResponseIsLost() {
    ProviderPayment first = resultOf(provider.open(checkout));
    overrideResponse(0, "");
    assertThat(provider.open(checkout)).isInstanceOf(ProviderOutcome.Unknown.class);
    responseOverride = Optional.empty();

    assertThat(resultOf(provider.open(checkout))).isEqualTo(first);
    assertThat(resultOf(provider.open(checkoutRequest("key-2"))).id()).isNotEqualTo(first.id());
  }

  /** Status 0 is a broken connection, and 200 comes with a body that cannot be read. */
  @ParameterizedTest
  @ValueSource(ints = {0, 200, 302, 401, 403, 408, 409, 429, 500, 503})
  void anInconclusiveResponseHasAnUnknownOutcome(int status) {
    String paymentRef = pay(openPaymentPage());
    overrideResponse(status, "<html>");

    assertThat(provider.open(checkoutRequest("key-2"))).isInstanceOf(ProviderOutcome.Unknown.class);
    assertThat(provider.refund(refundRequest("r-1", paymentRef)))
        .isInstanceOf(ProviderOutcome.Unknown.class);
  }

  @Test
  void aRejectedRequestHasTheOutcomeNotDone() {
    String paymentRef = pay(openPaymentPage());
    overrideResponse(400, rejectionBody());

    assertThat(provider.open(checkoutRequest("key-2"))).isInstanceOf(ProviderOutcome.NotDone.class);
    assertThat(provider.refund(refundRequest("r-1", paymentRef)))
        .isInstanceOf(ProviderOutcome.NotDone.class);
  }

  @Test
  void aWebhookReportsThePaymentWithItsOrderAndAmount() throws GeneralSecurityException {
    String paymentRef = pay(openPaymentPage());

    assertThat(readNewWebhooks()).containsOnly(settledEvent(paymentRef));
  }

  @Test
  void aRedeliveryIsTheSameEvent() throws GeneralSecurityException {
    pay(openPaymentPage());

    assertThat(takeEvents())
        .isNotEmpty()
        .allSatisfy(
            event ->
                assertThat(readWebhook(sign(event, Instant.now().minusSeconds(60))))
                    .isEqualTo(readWebhook(sign(event, Instant.now()))));
  }

  @Test
  void anUnsignedChangedOrOldWebhookIsRejected() throws GeneralSecurityException {
    pay(openPaymentPage());
    String amount = String.valueOf(AMOUNT_MINOR);
    JsonObject event =
        takeEvents().stream()
            .filter(candidate -> candidate.toString().contains(amount))
            .findFirst()
            .orElseThrow();
    SignedWebhook signed = sign(event, Instant.now());

    assertThat(readWebhook(new SignedWebhook(Map.of(), event.toString())))
        .isEqualTo(new WebhookResult.Rejected(null));
    assertThat(
            readWebhook(new SignedWebhook(signed.headers(), signed.body().replace(amount, "9900"))))
        .isEqualTo(new WebhookResult.Rejected(ProviderEventStore.Reason.WRONG_SIGNATURE));
    assertThat(readWebhook(sign(event, Instant.now().minusSeconds(600))))
        .isEqualTo(
            signsTimestamp()
                ? new WebhookResult.Rejected(ProviderEventStore.Reason.WRONG_TIME)
                : readWebhook(signed));
  }

  @Test
  void aLookupFindsWhatTheWebhookReports() {
    String checkoutPageId = openPaymentPage();
    // canBeAsked() tells whether lookups are supported, and page() looks up a checkout page.
    if (!provider.canBeAsked()) {
      assertThat(provider.page(ORDER, checkoutPageId)).isInstanceOf(ProviderOutcome.NotDone.class);
      return;
    }
    assertThat(resultOf(provider.page(ORDER, checkoutPageId)))
        .isEqualTo(ProviderLookups.PaymentLookup.OPEN);
    String paymentRef = pay(checkoutPageId);

    ProviderLookups.PaymentLookup paid = resultOf(provider.page(ORDER, checkoutPageId));
    assertThat(paid.state()).isEqualTo(ProviderLookups.PaymentState.PAID);
    assertThat(paid.event().map(ProviderProtocolContract::event))
        .contains(settledEvent(paymentRef));
  }

  @Test
  void aCheckoutPageEndsOnlyIfItsCancellationSucceeds() {
    String checkoutPageId = openPaymentPage();
    if (!provider.canBeAsked()) {
      assertThat(provider.cancel(checkoutPageId)).isInstanceOf(ProviderOutcome.NotDone.class);
      return;
    }

    boolean isCancelled = resultOf(provider.cancel(checkoutPageId));
    assertThat(resultOf(provider.page(ORDER, checkoutPageId)).state())
        .isEqualTo(
            isCancelled ? ProviderLookups.PaymentState.ENDED : ProviderLookups.PaymentState.OPEN);
  }

  @Test
  void aRefundIsMadeOnceAndReportedUnderOurId() throws GeneralSecurityException {
    String paymentRef = pay(openPaymentPage());
    readNewWebhooks();
    RefundRequest request = refundRequest("r-1", paymentRef);

    ProviderRefund result = resultOf(provider.refund(request));
    assertThat(result.status()).isNotEqualTo(RefundStatus.FAILED);
    assertThat(resultOf(provider.refund(request)).id()).isEqualTo(result.id());

    List<PaymentEvent> reported = readNewWebhooks();
    assertThat(reported)
        .extracting(event -> ((PaymentEvent.GivenBack) event).fact().change())
        .contains(PaymentReversalFact.Change.REFUNDED)
        .doesNotContain(PaymentReversalFact.Change.REFUND_FAILED);
    if (provider.canBeAsked()) {
      List<WebhookResult.Verified> listed = resultOf(provider.refunds(paymentRef));
      assertThat(listed).hasSize(1);
      reported.add(event(listed.get(0)));
    }
    for (PaymentEvent event : reported) {
      PaymentReversalFact fact = ((PaymentEvent.GivenBack) event).fact();
      assertThat(fact.reference()).isEqualTo(result.id());
      assertThat(fact.refundId()).isEqualTo(echoesRefundId() ? "r-1" : null);
      assertThat(fact.payment().providerRef()).isEqualTo(paymentRef);
      assertThat(fact.payment().amountMinor()).isEqualTo(500);
    }
  }

  @Test
  void twoRefundsOfOnePaymentHaveDistinctRefundAndEventIds() throws GeneralSecurityException {
    String paymentRef = pay(openPaymentPage());

    assertThat(resultOf(provider.refund(refundRequest("r-1", paymentRef))).id())
        .isNotEqualTo(resultOf(provider.refund(refundRequest("r-2", paymentRef))).id());
    List<String> ids = new ArrayList<>();
    for (JsonObject event : takeEvents()) {
      if (readWebhook(sign(event, Instant.now())) instanceof WebhookResult.Verified verified) {
        ids.add(verified.id());
      }
    }
    assertThat(ids).hasSizeGreaterThan(2).doesNotHaveDuplicates();
  }

  private void overrideResponse(int status, String body) {
    responseOverride =
        Optional.of(new OutboundResponse(status, Map.of(), body.getBytes(StandardCharsets.UTF_8)));
  }

  private String openPaymentPage() {
    return resultOf(provider.open(checkout)).id();
  }

  private static CheckoutRequest checkoutRequest(String key) {
    Instant now = Instant.now();
    String body =
        """
        {"orderId":"%s","amountMinor":%d,"currency":"EUR","returnUrl":"https://shop.example/"}"""
            .formatted(ORDER, AMOUNT_MINOR);
    return new CheckoutRequest(key, body, now, "W-1", now.plusSeconds(3600), "installation");
  }

  private static RefundRequest refundRequest(String id, String paymentRef) {
    return new RefundRequest(
        id,
        ORDER,
        PROVIDER_NAME,
        paymentRef,
        Instant.now(),
        500,
        "EUR",
        null,
        0,
        Instant.now(),
        null,
        true,
        null);
  }

  private static PaymentEvent settledEvent(String paymentRef) {
    return new PaymentEvent.Settled(
        new PaymentFact(PROVIDER_NAME, paymentRef, ORDER, AMOUNT_MINOR, "EUR"));
  }

  private List<PaymentEvent> readNewWebhooks() throws GeneralSecurityException {
    List<PaymentEvent> events = new ArrayList<>();
    for (JsonObject event : takeEvents()) {
      if (readWebhook(sign(event, Instant.now())) instanceof WebhookResult.Verified verified) {
        events.add(event(verified));
      }
    }
    return events;
  }

  private WebhookResult readWebhook(SignedWebhook webhook) {
    return provider.read(
        name -> Stream.ofNullable(webhook.headers().get(name)).toList(),
        webhook.body().getBytes(StandardCharsets.UTF_8));
  }

  private static PaymentEvent event(WebhookResult.Verified verified) {
    return PaymentEventReader.ofCallback(PROVIDER_NAME, verified.body());
  }

  /** The provider as Justonce sees it, through the adapter under test. */
  protected final PaymentProvider provider() {
    return provider;
  }

  protected static <T> T resultOf(ProviderOutcome<T> outcome) {
    return outcome.resultIfDone().orElseThrow(() -> new AssertionError(outcome));
  }
}
