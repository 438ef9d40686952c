package org.justonce.provider;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Flow;
import java.util.function.Supplier;
import javax.net.ssl.SSLSession;
import org.justonce.platform.Transactions;
import org.justonce.stripe.StripeApi;

/** Hands requests to the stand-in without a socket, and checks that no transaction waits for it. */
final class StandInHttp extends ProviderHttp {

  private final Supplier<StripeApi> stripe;

  StandInHttp(Supplier<StripeApi> stripe) {
    this.stripe = stripe;
  }

  @Override
  HttpResponse<byte[]> send(ProviderSettings provider, HttpRequest request, int mostBytes)
      throws IOException {
    assertThat(Transactions.isActive()).as("a transaction during a call to the provider").isFalse();
    Body body = new Body();
    request.bodyPublisher().ifPresent(publisher -> publisher.subscribe(body));
    StripeApi.Response response =
        stripe
            .get()
            .serve(
                request.method(),
                request.uri(),
                name -> request.headers().firstValue(name).orElse(null),
                body.text.toString());
    if (response.status() == 0) {
      throw new IOException("connection reset");
    }
    return new Received(request, response);
  }

  private static final class Body implements Flow.Subscriber<ByteBuffer> {
    private final StringBuilder text = new StringBuilder();

    @Override
    public void onSubscribe(Flow.Subscription subscription) {
      subscription.request(Long.MAX_VALUE);
    }

    @Override
    public void onNext(ByteBuffer bytes) {
      text.append(UTF_8.decode(bytes));
    }

    @Override
    public void onError(Throwable failure) {
      throw new AssertionError(failure);
    }

    @Override
    public void onComplete() {}
  }

  record Received(HttpRequest request, StripeApi.Response response)
      implements HttpResponse<byte[]> {
    @Override
    public int statusCode() {
      return response.status();
    }

    @Override
    public byte[] body() {
      return response.body().getBytes(UTF_8);
    }

    @Override
    public HttpHeaders headers() {
      return HttpHeaders.of(
          Map.of("Idempotent-Replayed", List.of("true")), (name, value) -> response.isReplay());
    }

    @Override
    public Optional<HttpResponse<byte[]>> previousResponse() {
      return Optional.empty();
    }

    @Override
    public Optional<SSLSession> sslSession() {
      return Optional.empty();
    }

    @Override
    public URI uri() {
      return request.uri();
    }

    @Override
    public HttpClient.Version version() {
      return HttpClient.Version.HTTP_1_1;
    }
  }
}
