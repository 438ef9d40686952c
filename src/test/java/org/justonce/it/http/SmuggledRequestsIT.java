package org.justonce.it.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.OnLibertyOnly;
import org.justonce.it.rig.ServerKind;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.Wire;

/**
 * Tests that a body is never parsed as a second HTTP request (request smuggling), which could
 * happen if a proxy accepts a Content-Length that the server does not understand.
 */
class SmuggledRequestsIT {

  private static final String SKU = TestArchive.sku(72);

  private final Site app;

  SmuggledRequestsIT(TestBed bed) {
    this.app = bed.onPostgres();
  }

  /** Returns a raw HTTP request that places an order. */
  private static String orderRequest() {
    String body = Api.orderBody(SKU, 1).strip();
    return request(Api.ORDERS, Api.ACME, String.valueOf(body.length())) + body;
  }

  private static String request(String path, String apiKey, String length) {
    return """
        POST %s HTTP/1.1
        Host: x
        Authorization: Bearer %s
        Content-Type: application/json
        Content-Length: %s

        """
        .formatted(path, apiKey, length);
  }

  /** Sends an order request as a body; {@code length} formats its size. Returns all responses. */
  private String smuggle(String path, String apiKey, String length) {
    String order = orderRequest();
    int bytes = order.replace("\n", "\r\n").getBytes(StandardCharsets.UTF_8).length;
    try (Wire socket = Wire.to(app.server())) {
      return socket
          .send(request(path, apiKey, String.format(Locale.ROOT, length, bytes)) + order)
          .finish()
          .answer();
    }
  }

  private void assertOneResponseAndNoOrder(String response) {
    assertThat(response.split("HTTP/1\\.1 ", -1)).as(response).hasSize(2);
    assertThat(app.rows().count("SELECT COUNT(*) FROM order_line WHERE sku = ?", SKU)).isZero();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "%1$d, %1$d",
        "+%d",
        "0x%x",
        "%d.0",
        "-%d",
        "%1$d\nContent-Length: %1$d",
        "%1$d\nContent-Length: 5",
        "5\nContent-Length: %1$d",
        "%1$d\n 0"
      })
  void aMalformedContentLengthIsRejectedAndClosesTheConnection(String length) {
    String response = smuggle(Api.ORDERS, Api.ACME, length);
    assertThat(response).startsWith("HTTP/1.1 400 ").containsIgnoringCase("Connection: close");
    if (ServerKind.ofThisRun() == ServerKind.LIBERTY) {
      // other servers reject the request before the application sees it
      assertThat(response).contains("\"code\":\"malformed-request\"");
    }
    assertOneResponseAndNoOrder(response);

    String cancellation = Api.ORDERS + "/" + app.acme().newOrder() + "/cancellation";
    assertOneResponseAndNoOrder(smuggle(cancellation, Api.ACME, length));
    assertOneResponseAndNoOrder(smuggle(Api.ORDERS, "unknown", length));
  }

  /** Disabling keep-alive is the remedy for operators whose proxy forwards malformed lengths. */
  @Test
  @OnLibertyOnly("its configuration")
  void withoutKeepAliveAGetCannotSmuggleARequest() {
    app.server().configure("<httpOptions id='defaultHttpOptions' keepAliveEnabled='false'/>");
    app.server().awaitReady();
    try (Wire socket = Wire.to(app.server())) {
      String getHeaders = "GET /problems/ HTTP/1.1\nHost: x\n";
      String smuggledRequest = getHeaders + "\n";
      int bytes = smuggledRequest.replace("\n", "\r\n").length();
      String response =
          socket
              .send(getHeaders + "Content-Length: +" + bytes + "\n\n" + smuggledRequest)
              .finish()
              .answer();
      assertOneResponseAndNoOrder(response);
    } finally {
      app.server().configure("");
      app.server().awaitReady();
    }
  }
}
