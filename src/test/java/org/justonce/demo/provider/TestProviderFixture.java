package org.justonce.demo.provider;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.util.List;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.Receiver;

/** A test provider whose webhooks go to a receiver that stands in for Justonce. */
final class TestProviderFixture implements AutoCloseable {

  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  final Receiver justonce = new Receiver();

  private final Path folder;
  private TestProvider provider;

  TestProviderFixture(Path folder) {
    this.folder = folder;
    start();
  }

  private void start() {
    try {
      provider =
          new TestProvider(0, URI.create(justonce.url()), TestProvider.DEVELOPMENT_SECRET, folder);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  void restart() {
    provider.close();
    start();
  }

  Call call(String method, String path, String body) {
    return new Call(
        HTTP, provider.address().resolve(path), method, HttpRequest.BodyPublishers.ofString(body));
  }

  Answer get(String path) {
    return call("GET", path, "").send();
  }

  /** Submits the form of the payment's page. */
  Answer submit(String paymentId, String form) {
    return call("POST", "/pay/" + paymentId, form).send();
  }

  /** Returns all deliveries so far, after making those that are due. */
  List<Receiver.Request> webhooks() {
    provider.deliverDueWebhooks();
    return justonce.requests();
  }

  @Override
  public void close() {
    provider.close();
    justonce.close();
  }
}
