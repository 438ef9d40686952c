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
import org.justonce.order.value.PaymentFact;
import org.justonce.order.value.PaymentReversalFact;
import org.justonce.order.value.RefundRequest;
import org.justonce.order.value.RefundStatus;
import org.justonce.outbound.OutboundRequest;
import org.justonce.outbound.OutboundResponse;

/**
 * What each adapter owes to {@link ProviderProtocol}. A subclass brings its provider's stand-in.
 */
public abstract class ProviderProtocolContract {

  protected static final String NAME = "tested";

  private static final String ORDER = "0190b5a0-0000-7000-8000-000000000001";
  private static final int AMOUNT_MINOR = 1300;

  /** A webhook as the provider sends it. */
  public record SignedWebhook(Map<String, String> headers, String body) {}

  private final CheckoutRequest checkout = checkout("key-1");

  /** What arrives in place of the stand-in's response; status 0 breaks the connection. */
  private Optional<OutboundResponse> fault = Optional.empty();

  private PaymentProvider provider;

  /** The adapter, sending through this client. */
  protected abstract ProviderProtocol protocol(ProviderHttp http);

  /** Those of one provider, such as {@code url}, without their prefix. */
  protected abstract Map<String, String> settings();

  /** The stand-in's response. */
  protected abstract OutboundResponse serve(OutboundRequest request) throws IOException;

  /** The JSON with which the provider rejects a request, under status 400. */
  protected abstract String rejection();

  /** Whether a signature covers the time of its delivery. */
  protected boolean signsTime() {
    return true;
  }

  /** The customer pays on this page; returns the reference of the money. */
  protected abstract String pay(String pageId);

  /** The stand-in's events since the last call. It completes pending refunds first. */
  protected abstract List<JsonObject> takeEvents();

  /** The webhook of an event, signed at this time with a secret of {@link #settings}. */
  protected abstract SignedWebhook sign(JsonObject event, Instant at)
      throws GeneralSecurityException;

  /** Whether the provider names our id in its reports of a refund. Use that wherever it can. */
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
                  ProviderSettings to, OutboundRequest request, int mostBytes) throws IOException {
                OutboundResponse response = fault.orElse(serve(request));
                if (response.statusCode() == 0) {
                  throw new IOException("connection reset");
                }
                return response;
              }
            });
    Map<String, String> settings = new TreeMap<>(settings());
    settings.put("type", protocol.type());
    ProviderSettings read =
        ProviderSettings.read(
            NAME,
            name -> Optional.ofNullable(settings.get(name.substring(name.lastIndexOf('.') + 1))),
            Set.of(protocol.type()));
    protocol.begin(List.of(read), Duration.ofMinutes(5));
    provider = new PaymentProvider(read, protocol);
  }

  @Test
  void oneKeyOpensOnePageAlsoWhenAResponseIsLost() {
    ProviderPayment first = done(provider.open(checkout));
    respond(0, "");
    assertThat(provider.open(checkout)).isInstanceOf(ProviderOutcome.Unknown.class);
    fault = Optional.empty();

    assertThat(done(provider.open(checkout))).isEqualTo(first);
    assertThat(done(provider.open(checkout("key-2"))).id()).isNotEqualTo(first.id());
  }

  /** Status 0 is a broken connection, and 200 comes with a body that cannot be read. */
  @ParameterizedTest
  @ValueSource(ints = {0, 200, 302, 401, 403, 408, 409, 429, 500, 503})
  void aResponseThatProvesNothingIsUnknown(int status) {
    String money = pay(open());
    respond(status, "<html>");

    assertThat(provider.open(checkout("key-2"))).isInstanceOf(ProviderOutcome.Unknown.class);
    assertThat(provider.refund(refund("r-1", money))).isInstanceOf(ProviderOutcome.Unknown.class);
  }

  @Test
  void aRejectionIsNotDone() {
    String money = pay(open());
    respond(400, rejection());

    assertThat(provider.open(checkout("key-2"))).isInstanceOf(ProviderOutcome.NotDone.class);
    assertThat(provider.refund(refund("r-1", money))).isInstanceOf(ProviderOutcome.NotDone.class);
  }

  @Test
  void aWebhookReportsThePaymentWithItsOrderAndAmount() throws GeneralSecurityException {
    String money = pay(open());

    assertThat(deliverAll()).containsOnly(settled(money));
  }

  @Test
  void aRedeliveryIsTheSameEvent() throws GeneralSecurityException {
    pay(open());

    assertThat(takeEvents())
        .isNotEmpty()
        .allSatisfy(
            event ->
                assertThat(read(sign(event, Instant.now().minusSeconds(60))))
                    .isEqualTo(read(sign(event, Instant.now()))));
  }

  @Test
  void anUnsignedChangedOrOldWebhookIsRejected() throws GeneralSecurityException {
    pay(open());
    String amount = String.valueOf(AMOUNT_MINOR);
    JsonObject event =
        takeEvents().stream()
            .filter(one -> one.toString().contains(amount))
            .findFirst()
            .orElseThrow();
    SignedWebhook signed = sign(event, Instant.now());

    assertThat(read(new SignedWebhook(Map.of(), event.toString())))
        .isEqualTo(new Callback.Refused(null));
    assertThat(read(new SignedWebhook(signed.headers(), signed.body().replace(amount, "9900"))))
        .isEqualTo(new Callback.Refused(ProviderEvents.Reason.WRONG_SIGNATURE));
    assertThat(read(sign(event, Instant.now().minusSeconds(600))))
        .isEqualTo(
            signsTime() ? new Callback.Refused(ProviderEvents.Reason.WRONG_TIME) : read(signed));
  }

  @Test
  void aLookupFindsWhatTheWebhookReports() {
    String page = open();
    if (!provider.canBeAsked()) {
      assertThat(provider.page(ORDER, page)).isInstanceOf(ProviderOutcome.NotDone.class);
      return;
    }
    assertThat(done(provider.page(ORDER, page))).isEqualTo(ProviderLookups.Page.OPEN);
    String money = pay(page);

    ProviderLookups.Page paid = done(provider.page(ORDER, page));
    assertThat(paid.state()).isEqualTo(ProviderLookups.PageState.PAID);
    assertThat(paid.event().map(ProviderProtocolContract::event)).contains(settled(money));
  }

  @Test
  void aPageHasEndedIfItCouldBeCancelled() {
    String page = open();
    if (!provider.canBeAsked()) {
      assertThat(provider.cancel(page)).isInstanceOf(ProviderOutcome.NotDone.class);
      return;
    }

    boolean isCancelled = done(provider.cancel(page));
    assertThat(done(provider.page(ORDER, page)).state())
        .isEqualTo(isCancelled ? ProviderLookups.PageState.ENDED : ProviderLookups.PageState.OPEN);
  }

  @Test
  void aRefundIsMadeOnceAndReportedUnderOurId() throws GeneralSecurityException {
    String money = pay(open());
    deliverAll();
    RefundRequest request = refund("r-1", money);

    ProviderRefund made = done(provider.refund(request));
    assertThat(made.status()).isNotEqualTo(RefundStatus.FAILED);
    assertThat(done(provider.refund(request)).id()).isEqualTo(made.id());

    List<PaymentEvent> reported = deliverAll();
    assertThat(reported)
        .extracting(event -> ((PaymentEvent.GivenBack) event).fact().change())
        .contains(PaymentReversalFact.Change.REFUNDED)
        .doesNotContain(PaymentReversalFact.Change.REFUND_FAILED);
    if (provider.canBeAsked()) {
      List<Callback.Genuine> listed = done(provider.refunds(money));
      assertThat(listed).hasSize(1);
      reported.add(event(listed.get(0)));
    }
    for (PaymentEvent event : reported) {
      PaymentReversalFact fact = ((PaymentEvent.GivenBack) event).fact();
      assertThat(fact.reference()).isEqualTo(made.id());
      assertThat(fact.refundId()).isEqualTo(echoesRefundId() ? "r-1" : null);
      assertThat(fact.payment().providerRef()).isEqualTo(money);
      assertThat(fact.payment().amountMinor()).isEqualTo(500);
    }
  }

  @Test
  void twoRefundsOfOnePaymentAreTwoAndEachEventHasItsOwnId() throws GeneralSecurityException {
    String money = pay(open());

    assertThat(done(provider.refund(refund("r-1", money))).id())
        .isNotEqualTo(done(provider.refund(refund("r-2", money))).id());
    List<String> ids = new ArrayList<>();
    for (JsonObject event : takeEvents()) {
      if (read(sign(event, Instant.now())) instanceof Callback.Genuine genuine) {
        ids.add(genuine.id());
      }
    }
    assertThat(ids).hasSizeGreaterThan(2).doesNotHaveDuplicates();
  }

  private void respond(int status, String body) {
    fault =
        Optional.of(new OutboundResponse(status, Map.of(), body.getBytes(StandardCharsets.UTF_8)));
  }

  private String open() {
    return done(provider.open(checkout)).id();
  }

  private static CheckoutRequest checkout(String key) {
    Instant now = Instant.now();
    String body =
        """
        {"orderId":"%s","amountMinor":%d,"currency":"EUR","returnUrl":"https://shop.example/"}"""
            .formatted(ORDER, AMOUNT_MINOR);
    return new CheckoutRequest(key, body, now, "W-1", now.plusSeconds(3600), "installation");
  }

  private static RefundRequest refund(String id, String money) {
    return new RefundRequest(
        id, ORDER, NAME, money, 500, "EUR", null, 0, Instant.now(), null, true, null);
  }

  private static PaymentEvent settled(String money) {
    return new PaymentEvent.Settled(new PaymentFact(NAME, money, ORDER, AMOUNT_MINOR, "EUR"));
  }

  private List<PaymentEvent> deliverAll() throws GeneralSecurityException {
    List<PaymentEvent> events = new ArrayList<>();
    for (JsonObject event : takeEvents()) {
      if (read(sign(event, Instant.now())) instanceof Callback.Genuine genuine) {
        events.add(event(genuine));
      }
    }
    return events;
  }

  private Callback read(SignedWebhook webhook) {
    return provider.read(
        name -> Stream.ofNullable(webhook.headers().get(name)).toList(),
        webhook.body().getBytes(StandardCharsets.UTF_8));
  }

  private static PaymentEvent event(Callback.Genuine genuine) {
    return PaymentEventReader.ofCallback(NAME, genuine.event());
  }

  private static <T> T done(ProviderOutcome<T> outcome) {
    return outcome.done().orElseThrow(() -> new AssertionError(outcome));
  }
}
