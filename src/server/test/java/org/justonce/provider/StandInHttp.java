package org.justonce.provider;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import org.justonce.fixture.Transactions;
import org.justonce.outbound.OutboundRequest;
import org.justonce.outbound.OutboundResponse;
import org.justonce.stripe.StripeApi;

/** Passes requests to in-memory fake providers, and checks that no transaction is active. */
public final class StandInHttp extends ProviderHttp {

  private final BiFunction<String, OutboundRequest, StripeApi.Response> fakeProviders;

  public StandInHttp(BiFunction<String, OutboundRequest, StripeApi.Response> fakeProviders) {
    this.fakeProviders = fakeProviders;
  }

  @Override
  public OutboundResponse send(ProviderSettings provider, OutboundRequest request, int maxBytes)
      throws IOException {
    assertThat(Transactions.isActive()).as("a transaction during a call to the provider").isFalse();

    return toOutboundResponse(fakeProviders.apply(provider.name(), request));
  }

  /** Converts a fake provider's response. Status 0 simulates a broken connection. */
  public static OutboundResponse toOutboundResponse(StripeApi.Response response)
      throws IOException {
    if (response.status() == 0) {
      throw new IOException("connection reset");
    }
    return new OutboundResponse(
        response.status(),
        response.isReplay() ? Map.of("idempotent-replayed", List.of("true")) : Map.of(),
        response.body().getBytes(UTF_8));
  }
}
