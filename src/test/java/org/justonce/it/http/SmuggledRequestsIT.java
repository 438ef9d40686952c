package org.justonce.it.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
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

  /** Returns all responses to a request with these headers, whose body is a second request. */
  private String smuggleBehind(String requestLine, String headers) {
    String second = "GET /problems/ HTTP/1.1\nHost: x\n\n";
    String head = "%s HTTP/1.1\nHost: x\nAuthorization: Bearer %s\n%s\n\n";
    int bytes = second.replace("\n", "\r\n").length();
    try (Wire socket = Wire.to(app.server())) {
      return socket
          .send(head.formatted(requestLine, Api.ACME, headers.formatted(bytes)) + second)
          .finish()
          .answer();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Content-Length: +%d",
        "content-length: -%d",
        "Content-Length:",
        "Content-Length: 18446744073709551616",
        "Content-Length : %d",
        "Content-Length: 0\nContent-Length: +%d",
        "Content-Length: +%d\nContent-Length: 0",
        "Content-Length: 0\nContent-Length: 0",
        "Content-Length: %d\nTransfer-Encoding: identity",
        "Transfer-Encoding: chunked\nContent-Length: %d\n\n0",
        "Transfer-Encoding: chunked\nContent-Length: +%d\n\n0"
      })
  @OnLibertyOnly("the other servers judge the headers themselves")
  void everyMethodAndPathClosesTheConnectionIfTheLengthIsInDoubt(String headers) {
    for (String requestLine :
        List.of(
            "GET /api/v1/products",
            "HEAD /api/v1/products",
            "OPTIONS /api/v1/products",
            "POST /api/v1/orders/x/capture",
            "GET /gateway/shop",
            "GET /problems/",
            "GET /admin/login.xhtml")) {
      String response = smuggleBehind(requestLine, headers);
      assertThat(response).as(requestLine).startsWith("HTTP/1.1 400 ");
      assertOneResponseAndNoOrder(response);
    }
    // The container responds to these before any filter.
    assertOneResponseAndNoOrder(smuggleBehind("GET /admin/index.xhtml", headers));
    assertOneResponseAndNoOrder(smuggleBehind("GET /api/v1/admin/orders", headers));
  }

  @Test
  @OnLibertyOnly("the other servers judge the headers themselves")
  void aMalformedLengthIsFoundAmongHeadersThatFillSeveralBuffers() {
    String padding = ("X-Padding: " + "x".repeat(4000) + "\n").repeat(5);

    String response = smuggleBehind("GET /problems/", "Content-Length: +%d\n" + padding + "A: b");

    assertThat(response).startsWith("HTTP/1.1 400 ");
    assertOneResponseAndNoOrder(response);
  }

  @Test
  @OnLibertyOnly("it reads this size as 0")
  void aChunkCannotSmuggleARequest() {
    assertOneResponseAndNoOrder(
        smuggleBehind("GET /api/v1/products", "Transfer-Encoding: chunked\n\n100000000"));
  }

  @Test
  void wellFormedRequestsShareAConnection() {
    String get = "GET /problems/ HTTP/1.1\nHost: x\n";
    String padding = ("X-Padding: " + "x".repeat(4000) + "\n").repeat(5);
    try (Wire socket = Wire.to(app.server())) {
      String responses =
          socket
              .send(get + "Content-Length: 0\n\n")
              .send(get + "X-Content-Length: +1\n\n")
              .send(get + "Content-Length: 0\n" + padding + "\n")
              .send(get + "Connection: close\n\n")
              .answer();

      assertThat(responses.split("HTTP/1\\.1 200 ", -1)).hasSize(5);
    }
  }
}
