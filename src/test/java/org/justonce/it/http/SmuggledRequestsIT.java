package org.justonce.it.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.OnLibertyOnly;
import org.justonce.it.rig.ServerKind;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.TestBedExtension;
import org.justonce.it.rig.Wire;

/**
 * The body of a request is never taken for a request of its own, as it would be by a server that
 * does not understand its length while the proxy in front of it does.
 */
@ExtendWith(TestBedExtension.class)
class SmuggledRequestsIT {

  private static final String SKU = TestArchive.sku(72);

  private final Site site;

  SmuggledRequestsIT(TestBed bed) {
    this.site = bed.onPostgres();
  }

  /** An order, as it is on the wire. */
  private static String order() {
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

  /** Sends a request whose body is an order; gives what is answered until the connection ends. */
  private String smuggle(String path, String apiKey, String length) {
    String order = order();
    int bytes = order.replace("\n", "\r\n").getBytes(StandardCharsets.UTF_8).length;
    try (Wire wire = Wire.to(site.server())) {
      return wire.send(request(path, apiKey, String.format(Locale.ROOT, length, bytes)) + order)
          .finish()
          .answer();
    }
  }

  private void assertAnsweredOnce(String answer) {
    assertThat(answer.split("HTTP/1\\.1 ", -1)).as(answer).hasSize(2);
    assertThat(site.rows().count("SELECT COUNT(*) FROM order_line WHERE sku = ?", SKU)).isZero();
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
  void aLengthThatIsNoPlainNumberIsRefusedAndEndsTheConnection(String length) {
    String answer = smuggle(Api.ORDERS, Api.ACME, length);
    assertThat(answer).startsWith("HTTP/1.1 400 ").containsIgnoringCase("Connection: close");
    if (ServerKind.ofThisRun() == ServerKind.LIBERTY) {
      // the others refuse it themselves
      assertThat(answer).contains("\"code\":\"malformed-request\"");
    }
    assertAnsweredOnce(answer);

    String cancellation = Api.ORDERS + "/" + site.acme().newOrder() + "/cancellation";
    assertAnsweredOnce(smuggle(cancellation, Api.ACME, length));
    assertAnsweredOnce(smuggle(Api.ORDERS, "unknown", length));
  }

  /** What an operator can choose whose proxy lets such lengths through. */
  @Test
  @OnLibertyOnly("its configuration")
  void aServerThatKeepsNoConnectionIsNotDeceivedByReadsEither() {
    site.server().configure("<httpOptions id='defaultHttpOptions' keepAliveEnabled='false'/>");
    site.server().awaitReady();
    try (Wire wire = Wire.to(site.server())) {
      String read = "GET /problems/ HTTP/1.1\nHost: x\n";
      String hidden = read + "\n";
      int bytes = hidden.replace("\n", "\r\n").length();
      String answer =
          wire.send(read + "Content-Length: +" + bytes + "\n\n" + hidden).finish().answer();
      assertAnsweredOnce(answer);
    } finally {
      site.server().configure("");
      site.server().awaitReady();
    }
  }
}
