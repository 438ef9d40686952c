package org.justonce.provider.generic;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.outbound.OutboundRequest;
import org.justonce.outbound.OutboundResponse;
import org.justonce.provider.PaymentProvider;
import org.justonce.provider.ProviderHttp;
import org.justonce.provider.ProviderOutcome;
import org.justonce.provider.ProviderSettings;

/** Tests checkout page and refund lookups, and cancellations, in Justonce's provider protocol. */
class GenericLookupsTest {
  private static final String ORDER = "01a22c69-ad6a-7364-af32-2ddd15494557";
  private final List<String> calls = new ArrayList<>();

  private PaymentProvider stubProvider(int status, String body) {
    ProviderHttp http =
        new ProviderHttp() {
          @Override
          public OutboundResponse send(
              ProviderSettings provider, OutboundRequest request, int maxBytes) {
            calls.add(request.method() + " " + request.uri().getRawPath());
            return new OutboundResponse(status, Map.of(), body.getBytes(StandardCharsets.UTF_8));
          }
        };
    Map<String, String> settings =
        Map.of(
            "justonce.payment.providers.bank.url",
            "http://127.0.0.1:1",
            "justonce.payment.providers.bank.lookups",
            "true");
    return new PaymentProvider(
        ProviderSettings.read(
            "bank",
            name -> Optional.ofNullable(settings.get(name)),
            Set.of(ProviderSettings.DEFAULT_TYPE)),
        new GenericProtocol(null, http));
  }

  @ParameterizedTest
  @CsvSource({
    "paid, payment.settled",
    "processing, payment.processing",
    "FAILED, payment.failed",
    "expired, payment.expired",
    "cancelled, payment.cancelled"
  })
  void aPageLookupYieldsTheSameEventAsAWebhook(String status, String type) {
    PaymentProvider provider =
        stubProvider(
            200,
            """
        {"status":"%s","providerRef":"tx-1","amountMinor":500,"currency":"EUR"}"""
                .formatted(status));

    String event =
        provider.page(ORDER, "a/b c").resultIfDone().orElseThrow().event().orElseThrow().body();

    assertThat(event).contains(type, ORDER, status.equals("paid") ? "tx-1" : "a/b c");
    assertThat(calls).containsExactly("GET /payments/a%2Fb%20c");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      404 | {}
      500 | {"status":"expired","items":[]}
      200 | <html>
      200 | {}
      200 | {"status":"paid","items":[{"id":"r-1","status":"done"}]}
      """)
  void anInconclusiveResponseHasAnUnknownOutcome(int status, String body) {
    PaymentProvider provider = stubProvider(status, body);

    assertThat(provider.page(ORDER, "p-1")).isInstanceOf(ProviderOutcome.Unknown.class);
    assertThat(provider.refunds("tx-1")).isInstanceOf(ProviderOutcome.Unknown.class);
  }

  @ParameterizedTest
  @CsvSource({"204, true", "409, true", "404, false", "501, false", "503,"})
  void theResponseStatusTellsWhetherCancellingClosedThePage(int status, Boolean isClosed) {
    assertThat(stubProvider(status, "").cancel("p-1").resultIfDone())
        .isEqualTo(Optional.ofNullable(isClosed));
    assertThat(calls).containsExactly("POST /payments/p-1/cancel");
  }

  @Test
  void aRefundLookupIncludesOurRefundIdAndTheFailureReason() {
    PaymentProvider provider =
        stubProvider(
            200,
            """
        {"items":[{"id":"r-1","refundId":"ours","status":"failed","reason":"closed","amountMinor":4,"currency":"EUR"}]}""");

    assertThat(provider.refunds("tx-1").resultIfDone().orElseThrow().get(0).body())
        .contains("payment.refund-failed", "r-1", "ours", "closed", "tx-1");
    assertThat(stubProvider(200, "{\"items\":[]}").refunds("tx-1").resultIfDone())
        .contains(List.of());
  }
}
