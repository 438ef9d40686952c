package org.justonce.provider;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.justonce.outbound.OutboundRequest;
import org.justonce.outbound.OutboundResponse;
import org.justonce.platform.Transactions;
import org.justonce.stripe.StripeApi;

/** Hands requests to the stand-in without a socket, and checks that no transaction waits for it. */
final class StandInHttp extends ProviderHttp {

  private final Supplier<StripeApi> stripe;

  StandInHttp(Supplier<StripeApi> stripe) {
    this.stripe = stripe;
  }

  @Override
  OutboundResponse send(ProviderSettings provider, OutboundRequest request, int mostBytes)
      throws IOException {
    assertThat(Transactions.isActive()).as("a transaction during a call to the provider").isFalse();

    StripeApi.Response response =
        stripe.get().serve(request.method(), request.uri(), request.headers()::get, request.body());
    if (response.status() == 0) {
      throw new IOException("connection reset");
    }
    return new OutboundResponse(
        response.status(),
        response.isReplay() ? Map.of("idempotent-replayed", List.of("true")) : Map.of(),
        response.body().getBytes(UTF_8));
  }
}
