package org.justonce.it.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.OnLibertyOnly;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestArchive;
import org.justonce.it.rig.TestBed;
import org.justonce.it.rig.Wire;

/** Requests that no honest client sends get a problem like any other, and have no effect. */
class HostileRequestsIT {

  private final String id = UUID.randomUUID().toString();
  private final Site site;

  HostileRequestsIT(TestBed bed) {
    this.site = bed.onPostgres();
  }

  /** Anybody could fill the server's memory with such figures. */
  @Test
  @OnLibertyOnly("its figures")
  void aMethodThatNobodyKnowsLeavesNoFigureBehind() {
    String invented = "INVENTED" + System.nanoTime();
    assertThat(site.as(null).call(invented, "/problems/", null).send().status()).isEqualTo(405);
    assertThat(site.as(null).get("/metrics").send().text())
        .contains("connectionpool_")
        .doesNotContain(invented);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "Accept | garbage",
        "Accept | a/b/c",
        "Accept | application/json;q=abc",
        "Accept | application/json;q=2",
        "Accept | application/json;q",
        "Accept-Language | en;q=abc",
        "Content-Type | garbage",
        "Content-Type | application/json, text/plain",
      })
  @OnLibertyOnly("each server reads these in its own way")
  void aHeaderThatCannotBeParsedIsRefused(String name, String value) {
    Answer answer = site.acme().order(TestArchive.sku(0), 1).key(id).replacing(name, value).send();
    assertThat(answer.summary()).isEqualTo("400 invalid-parameter");
    assertTellsNothing(answer);
    assertThat(site.acme().order(TestArchive.sku(0), 1).key(id).send().isReplay()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "/api/v1/orders/%ff,      400 invalid-parameter",
    "/api/v1/orders/a%2fb,    400 invalid-parameter",
    "/api/v1/products/..%2Forders,             400 invalid-parameter",
    "/api/v1/products/../orders/..%2Fproducts/a, 400 invalid-parameter",
    "/api/v1/orders/..%2Fproducts/a,           400 invalid-parameter",
    "/api/nowhere,            404 not-found",
    "/API/v1/orders,          404 not-found",
    "/WEB-INF/web.xml,        404 not-found",
    "/error,                  404 not-found",
  })
  @OnLibertyOnly("each server reads these in its own way")
  void aPathThatLeadsNowhereIsAProblem(String path, String expected) {
    Answer answer = site.acme().get(path).send();
    assertThat(answer.summary()).isEqualTo(expected);
    assertTellsNothing(answer);
  }

  @ParameterizedTest
  @CsvSource({
    "GET /%2f,                 400 invalid-parameter",
    "GET /%5C,                 400 invalid-parameter",
    "GET /%23,                 400 invalid-parameter",
    "GET /a/%2e%2e,            400 invalid-parameter",
    "GET /%5c..%5c,            400 invalid-parameter",
    "GET /..%5c,               400 invalid-parameter",
    "GET /%ff,                 404 not-found",
    "GET /<b>,                 404 not-found",
    "GET /WEB-INF%2fweb.xml,   404 not-found",
    "GET *,                    404 not-found",
    "GET /nothing.jsp,         403 forbidden",
    "POST /,                   405 method-not-allowed",
    "PROPFIND /,               405 method-not-allowed",
  })
  @OnLibertyOnly("each server reads these in its own way")
  void anOddRequestIsAProblemAndNoErrorInTheLog(String line, String expected) {
    List<String> before = complaintsAboutPaths();
    String answer = answerTo(line);
    assertThat(answer)
        .startsWith("HTTP/1.1 " + expected.substring(0, 4))
        .contains("application/problem+json", "\"code\":\"" + expected.substring(4) + "\"")
        .doesNotContain("$WS", "SRVE", "CWWWC", "Exception");
    assertThat(complaintsAboutPaths()).isEqualTo(before);
  }

  /** Anybody may call a webhook's path, so a stack trace for each request could erase the log. */
  @ParameterizedTest
  @ValueSource(strings = {"%c0%ae", "a%e2%82", "demo?x=%zz", "demo?x=%", "demo?x=a|b", "demo?{}"})
  @OnLibertyOnly("each server reads these in its own way")
  void aMalformedUrlIsRejectedWithoutAStackTrace(String end) {
    int earlierLength = site.server().log().length();

    assertThat(answerTo("POST /api/v1/webhooks/" + end))
        .startsWith("HTTP/1.1 400")
        .contains("\"code\":\"invalid-parameter\"");
    assertThat(site.server().log().substring(earlierLength))
        .doesNotContain("RESTEASY002130", "URISyntaxException");
  }

  /** The server refuses them before it asks the application, or another application answers. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "/%00",
        "/%0a",
        "/%2e%2e/",
        "/../",
        "/;/",
        "/api/v1/orders/%zz",
        "/admin/%",
        "/health/x"
      })
  @OnLibertyOnly("each server reads these in its own way")
  void whatTheServerRefusesItselfTellsNothingOfItsInside(String path) {
    List<String> before = complaintsAboutPaths();
    assertThat(answerTo("GET " + path))
        .startsWith("HTTP/1.1 4")
        .doesNotContain("$WS", "SRVE", "Exception", "problem+json");
    assertThat(complaintsAboutPaths()).isEqualTo(before);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/api/v1/%61dmin/api-keys",
        "/api/v1/admin;a/api-keys",
        "/api/v1;a/admin/api-keys",
        "/api//v1/admin/api-keys",
        "/api/v1//admin/api-keys",
        "/api/v1/./admin/api-keys",
        "/api/v1/admin%2fapi-keys",
        "/api/v1/products/..%2Fadmin%2Fapi-keys",
        "/api/v1/products/..%5Cadmin%5Capi-keys",
        "/api/v1/products/%2e%2e/admin/api-keys",
        "/api/v1/admin/api-keys/..%2F..%2Fproducts/a",
        "/api/v1/webhooks/../admin/api-keys",
        "/api/v1/webhooks/%2e%2e/admin/api-keys",
        "/api/v1/webhooks/..;/admin/api-keys",
        "/admin/login.xhtml/../api-keys.xhtml",
        "/problems/../admin/api-keys.xhtml",
        "/x/%2e%2e/admin/api-keys.xhtml",
        "//admin/api-keys.xhtml",
        "/./admin/api-keys.xhtml",
        "/health/../management"
      })
  void noSpellingLeadsAShopToWhatIsForOperators(String path) {
    try (Wire wire = Wire.to(site.server())) {
      wire.send(
          "GET %s HTTP/1.1\nHost: x\nAuthorization: Bearer %s\nConnection: close\n\n"
              .formatted(path, Api.ACME));
      assertThat(wire.answer()).matches("(?s)HTTP/1.1 (302|400|403|404) .*");
    }
  }

  private String answerTo(String line) {
    try (Wire wire = Wire.to(site.server())) {
      return wire.send(line + " HTTP/1.1\nHost: x\nConnection: close\n\n").answer();
    }
  }

  private List<String> complaintsAboutPaths() {
    return site.server().complaints().stream().filter(line -> line.contains(": SRVE")).toList();
  }

  /** An Open Liberty that remembers where a path has led remembers this one as the other. */
  @ParameterizedTest
  @CsvSource({
    "/api/v1/orders,         /../../../admin/login.xhtml",
    "/api/v1/admin/payments, /../../../../problems/",
    "/api/v1/webhooks/demo,  /../../admin/payments",
    "/admin/login.xhtml,     /../index.xhtml",
    "/admin/index.xhtml,     /../login.xhtml",
    "/health/ready,          /../../problems/",
    "/metrics,               /../admin/index.xhtml",
  })
  void whereAPathLeadsDoesNotDependOnWhatSomebodyElseHasAskedFor(String path, String detour) {
    String host = "detour-" + id;
    String before = firstLines(path, host);
    String led = firstLines(path + ";" + detour, host);
    assertThat(led).isNotEqualTo(before).doesNotContain(" 500 ");
    assertThat(firstLines(path, host)).isEqualTo(before);
  }

  /** Status, place and type of the answer to somebody who has not logged in. */
  private String firstLines(String path, String host) {
    try (Wire wire = Wire.to(site.server())) {
      wire.send(
          "GET %s HTTP/1.1\nHost: %s:%d\nConnection: close\n\n"
              .formatted(path, host, site.server().setup().httpPort()));
      return wire.answer()
          .lines()
          .takeWhile(line -> !line.isEmpty())
          .filter(line -> line.matches("(HTTP/|Location:|Content-Type:).*"))
          .collect(Collectors.joining(", "));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {";a=b", ";", ";%7Bx%7D", "?a", "?a=b"})
  void whateverStandsBehindThePathIsRejectedAndNotReplayed(String more) {
    String body = Api.orderBody(TestArchive.sku(0), 1);
    assertThat(site.acme().post(Api.ORDERS, body).key(id).send().status()).isEqualTo(201);
    assertThat(site.acme().post(Api.ORDERS + more, body).key(id).send().summary())
        .isEqualTo("400 invalid-parameter");
  }

  @Test
  @OnLibertyOnly("Payara takes it out of the path")
  void soIsTheIdOfASession() {
    whateverStandsBehindThePathIsRejectedAndNotReplayed(";jsessionid=x");
  }

  @Test
  void manyWrongMembersGiveAnAnswerThatIsStillRecorded() {
    String members =
        IntStream.range(0, 20_000)
            .mapToObj(i -> "\"m" + i + "\":1")
            .collect(Collectors.joining(","));
    String body = "{\"currency\":\"EUR\",\"lines\":[]," + members + "}";
    Answer first = site.acme().post(Api.ORDERS, body).key(id).send();
    Answer again = site.acme().post(Api.ORDERS, body).key(id).send();
    assertThat(first.summary()).isEqualTo("422 validation-failed");
    assertThat(first.json().getJsonArray("errors")).hasSize(100);
    assertThat(again.isReplay()).isTrue();
    assertThat(again.text()).isEqualTo(first.text());
  }

  @ParameterizedTest
  @ValueSource(strings = {"$WSSP", "$WSSN", "$WSSC", "$WSRA", "$WSPR"})
  void nobodySpeaksForAProxy(String privateHeader) {
    Call withoutApiKey = site.as(null).get(Api.ORDERS).header(privateHeader, "x");
    assertThat(withoutApiKey.send().summary()).isEqualTo("401 unauthenticated");
    Answer order =
        site.acme()
            .order(TestArchive.sku(0), 1)
            .key(id)
            .header(privateHeader, "evil.example")
            .send();
    assertThat(order.status()).isEqualTo(201);
    assertThat(order.header("Location").orElseThrow()).doesNotContain("evil");
  }

  private static void assertTellsNothing(Answer answer) {
    assertThat(answer.header("Content-Type")).contains("application/problem+json");
    assertThat(answer.text()).doesNotContain("Exception", "SRVE", "RESTEASY", "org.", "<");
  }
}
