package org.justonce.it.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.it.rig.Answer;
import org.justonce.it.rig.Api;
import org.justonce.it.rig.BackendStub;
import org.justonce.it.rig.GatewayFixture;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestBed;

/**
 * Tests the gateway's authentication, and the headers that it forwards in each direction. The
 * header {@code X-Do} tells the stub service how to respond. A login check is the gateway's call to
 * the service to authenticate a caller.
 */
@Tag("landing")
class GatewayForwardingIT {

  private final String id = UUID.randomUUID().toString();
  private final Site app;
  private final Api acme;
  private final BackendStub service;

  GatewayForwardingIT(TestBed bed) {
    this.app = bed.gateway().site();
    this.acme = app.as(GatewayFixture.ACME_KEY);
    this.service = bed.gateway().service();
  }

  @ParameterizedTest
  @ValueSource(strings = {"POST", "PUT", "PATCH", "DELETE"})
  void methodPathQueryAndBodyArriveAsTheyWereSent(String method) {
    String target = "/" + id + "/a%20b;v=1/page.xhtml?x=%2F&x=+&empty";
    Answer response =
        acme.call(method, "/gateway/shop" + target, "a=%C3%A4&b=\u00fc".getBytes(UTF_8))
            .header("Content-Type", "application/x-www-form-urlencoded")
            .key(id)
            .send();
    assertThat(response.status()).isEqualTo(201);
    assertThat(service.requests(id))
        .singleElement()
        .returns(method, BackendStub.Request::method)
        .returns("/api" + target, BackendStub.Request::target)
        .returns("a=%C3%A4&b=\u00fc", BackendStub.Request::body)
        .returns("application/x-www-form-urlencoded", request -> request.header("Content-Type"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"GET", "HEAD", "OPTIONS"})
  void aSafeMethodIgnoresTheKey(String method) {
    for (int i = 0; i < 2; i++) {
      acme.call(method, "/gateway/once/" + id, null).key("not valid").send().assertStatus(201);
    }
    assertThat(service.requests(id))
        .extracting(BackendStub.Request::method)
        .containsExactly(method, method);
  }

  @Test
  void theServiceGetsTheCallersIdentityOnlyFromTheGatewayAndNoCredentials() {
    acme.post("/gateway/shop/" + id, "{}")
        .key(id)
        .header("X-Own", "1")
        .header("X-Own", "2")
        .header("X-Request-ID", "request-1")
        .header("Accept-Encoding", "gzip")
        .header("Justonce-Tenant", "globex")
        .header("Justonce_Client", "admin")
        .header("X-Forwarded-For", "192.0.2.1")
        .header("Proxy-Authorization", "Basic YTpi")
        .header("Cookie", "cart=1; justonce-console=session; theme=dark")
        .send();

    BackendStub.Request request = service.requests(id).get(0);
    assertThat(request.headers().get("Justonce-Client")).containsExactly("K%C3%B6ln%201");
    assertThat(request.headers().get("Justonce-Tenant")).containsExactly("acme");
    assertThat(request.headers().get("X-Forwarded-For")).containsExactly("127.0.0.1");
    assertThat(request.headers().get("X-Own")).containsExactly("1", "2");
    assertThat(request.header("Justonce-Secret")).isEqualTo(GatewayFixture.ROUTE_SECRET);
    assertThat(request.header("Idempotency-Key")).matches("[0-9a-f]{64}");
    assertThat(request.header("Justonce-Original-Key")).isEqualTo(id);
    assertThat(request.header("X-Request-ID")).isEqualTo("request-1");
    assertThat(request.header("Accept-Encoding")).isEqualTo("identity");
    assertThat(request.header("Cookie")).isEqualTo("cart=1; theme=dark");
    assertThat(Stream.of("Authorization", "Justonce_Client", "Proxy-Authorization"))
        .noneMatch(request.headers()::containsKey);
  }

  @Test
  void theCallerGetsTheServicesHeadersWithAddressesOfTheGateway() {
    Answer response =
        acme.post("/gateway/shop/" + id, "{}").key(id).header("X-Do", "status 303").send();
    assertThat(response.status()).isEqualTo(303);
    assertThat(response.header("Location").orElseThrow()).matches("/gateway/shop/bookings/\\d+");
    assertThat(response.header("Content-Type")).contains("application/x-booking");
    assertThat(response.headers("Set-Cookie")).containsExactly("a=1", "b=2");
    assertThat(response.headers("Keep-Alive")).doesNotContain("timeout=77");
    assertThat(response.headers("Content-Security-Policy")).containsExactly("sandbox");
    assertThat(service.requests("/bookings/")).as("the redirect is not followed").isEmpty();
  }

  @Test
  void theGatewayRoleIsRequiredEvenForAReplay() {
    String path = "/gateway/shop/" + id;
    acme.post(path, "{}").key(id).send();
    assertThat(app.as(null).post(path, "{}").key(id).send().summary())
        .isEqualTo("401 unauthenticated");
    assertThat(app.as("wrong").get(path).send().summary()).isEqualTo("401 unauthenticated");
    assertThat(app.acme().post(path, "{}").key(id).send().summary()).isEqualTo("403 forbidden");
    assertThat(acme.get("/api/v1/orders").send().summary()).isEqualTo("403 forbidden");
    assertThat(service.requests(id)).hasSize(1);
  }

  @Test
  void unknownRoutesPathTraversalAndTraceNeverReachTheService() {
    assertThat(acme.get("/gateway/nobody/" + id).send().summary()).isEqualTo("404 not-found");
    assertThat(acme.get("/gateway/shop/a/%2e%2e/" + id).send().status()).isEqualTo(400);
    assertThat(acme.call("TRACE", "/gateway/shop/" + id, null).send().status()).isBetween(400, 499);
    assertThat(service.requests(id)).isEmpty();
  }

  private Answer postWithToken(String token) {
    return app.as(token).post("/gateway/own/" + id, "{}").key(id).header("X-User", "bob").send();
  }

  @Test
  void theLoginCheckRunsForEachRequestAndScopesItsKey() {
    Answer first = postWithToken("alice.old");
    Answer withNewerToken = postWithToken("alice.new");
    Answer loggedOut = postWithToken("expired");
    Answer otherUser = postWithToken("bob.1");

    assertThat(withNewerToken.isReplay()).isTrue();
    assertThat(withNewerToken.body()).isEqualTo(first.body());
    assertThat(loggedOut.status()).isEqualTo(401);
    assertThat(loggedOut.text()).isEqualTo("of the login check");
    assertThat(loggedOut.header("WWW-Authenticate")).contains("Bearer realm=\"shop\"");
    assertThat(otherUser.body()).isNotEqualTo(first.body());
    assertThat(service.loginChecks(id))
        .hasSize(4)
        .allMatch(
            check -> check.header("X-Original-Method").equals("POST") && check.body().isEmpty());
    assertThat(service.requests(id))
        .extracting(
            request ->
                request.header("Authorization")
                    + " "
                    + request.header("Justonce-Client")
                    + " "
                    + request.header("X-User"))
        .containsExactly("Bearer alice.old alice null", "Bearer bob.1 bob null");
  }

  @Test
  void aNameThatIsNotAsciiArrivesByteForByte() {
    assertThat(postWithToken("li.1").status()).isEqualTo(201);
    assertThat(service.requests(id).get(0).header("Justonce-Client"))
        .isEqualTo(BackendStub.NAME_IN_UTF_8);
  }

  @ParameterizedTest
  @ValueSource(strings = {"nameless", "broken", "elsewhere"})
  void aRequestIsRejectedIfTheLoginCheckReturnsNoUser(String token) {
    assertThat(postWithToken(token).summary()).isEqualTo("502 login-check-failed");
    assertThat(service.requests(id)).isEmpty();
  }

  @Test
  void aJustonceApiKeyIsNeverForwarded() {
    String key =
        app.as(Api.OPERATOR)
            .post(
                "/api/v1/admin/api-keys",
                "{\"client\":\"c\",\"roles\":[\"gateway\"],\"reason\":\"a test\"}")
            .send()
            .json()
            .getString("key");
    app.as(key).get("/gateway/shop/" + id).header("X-Api-Key", key).send().assertStatus(201);
    assertThat(service.requests(id).get(0).header("X-Api-Key")).isNull();
    assertThat(postWithToken(key).status()).isEqualTo(401);
    assertThat(service.loginChecks(id).get(0).header("Authorization")).isNull();
  }

  @Test
  void theGatewayCountsAsAHop() {
    for (String maxForwards : List.of("0", "3")) {
      acme.call("OPTIONS", "/gateway/shop/" + id, null)
          .header("Max-Forwards", maxForwards)
          .header("Via", "1.0 edge")
          .send();
    }

    assertThat(service.requests(id))
        .singleElement()
        .returns("2", request -> request.header("Max-Forwards"))
        .returns(List.of("1.0 edge", "1.1 justonce"), request -> request.headers().get("Via"));
  }

  @Test
  void aCorsPreflightIsForwardedWithoutLoginBodyOrMethodOverride() {
    Answer response =
        app.as(null)
            .call("OPTIONS", "/gateway/shop/" + id, "{}".getBytes(UTF_8))
            .header("Origin", "https://shop.example")
            .header("Access-Control-Request-Method", "POST")
            .header("X-HTTP-Method-Override", "DELETE")
            .send();

    assertThat(response.status()).isEqualTo(201);
    assertThat(response.body()).isEmpty();
    assertThat(Stream.of("Location", "Access-Control-Allow-Origin", "Access-Control-Allow-Headers"))
        .allMatch(name -> response.header(name).isEmpty());
    assertThat(service.requests(id))
        .singleElement()
        .returns("", BackendStub.Request::body)
        .returns(null, request -> request.header("X-HTTP-Method-Override"));
  }
}
