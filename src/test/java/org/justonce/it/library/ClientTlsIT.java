package org.justonce.it.library;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.security.KeyStore;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.justonce.client.JustonceClient;
import org.justonce.client.Outcome;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.TestCertificate;

/** Tests the client against a server with a self-signed certificate. */
@OwnServers
@Tag("landing")
class ClientTlsIT {

  @Test
  void nothingIsDoneOrRetriedUntilTheCertificateIsTrusted() throws Exception {
    TestCertificate certificate = TestCertificate.create("client");
    HttpsServer server =
        HttpsServer.create(
            new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), 0), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(serverContext(certificate)));
    server.createContext(
        "/",
        exchange -> {
          exchange.sendResponseHeaders(204, -1);
          exchange.close();
        });
    server.start();
    try {
      HttpRequest request =
          HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + server.getAddress().getPort()))
              .DELETE()
              .build();
      HttpClient.Builder http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1);
      Outcome untrusted = JustonceClient.builder().http(http.build()).build().send(request);
      assertThat(untrusted.kind()).isEqualTo(Outcome.Kind.NOT_DONE);
      assertThat(untrusted.tries()).isEqualTo(1);

      http.sslContext(TestCertificate.trusting(certificate.keystore()));
      assertThat(JustonceClient.builder().http(http.build()).build().send(request).kind())
          .isEqualTo(Outcome.Kind.DONE);
    } finally {
      server.stop(0);
    }
  }

  private static SSLContext serverContext(TestCertificate certificate) throws Exception {
    char[] password = TestCertificate.PASSWORD.toCharArray();
    KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(KeyStore.getInstance(certificate.keystore().toFile(), password), password);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), null, null);
    return context;
  }
}
