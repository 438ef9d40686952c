package org.justonce.security;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.KeyUse;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jose.util.JSONObjectUtils;
import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.util.URLUtils;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.text.ParseException;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.justonce.outbound.OutboundHttp;
import org.justonce.outbound.OutboundProxy;

/**
 * A stub OpenID Connect provider on loopback that issues tokens with any claims. JSON is written
 * with single quotes, and {@code ~} stands for the provider's origin.
 */
final class StandInIssuer implements AutoCloseable {
  static final String CONSOLE_URL = "https://orders.example.com";

  private static final RSAKey SIGNING_KEY = newKey();

  private record Response(int status, String json, Map<String, String> headers) {}

  private final OutboundHttp http = new OutboundHttp(OutboundProxy.none(), Thread::new);
  private final Map<String, Response> responses = new ConcurrentHashMap<>();
  private final Map<String, String> settings =
      new HashMap<>(Map.of("client-id", "console", "client-secret", "secret"));
  private final HttpServer server;
  private String header = "{'alg':'RS256','kid':'k1'}";

  StandInIssuer() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::handle);
    server.start();
    stub("/keys", 200, new JWKSet(SIGNING_KEY).toString());
    stub("/userinfo", 401, "");
  }

  private static RSAKey newKey() {
    try {
      return new RSAKeyGenerator(2048).keyID("k1").keyUse(KeyUse.SIGNATURE).generate();
    } catch (JOSEException e) {
      throw new IllegalStateException(e);
    }
  }

  static void assertRejected(ThrowingCallable attempt, String... messageParts) {
    assertThatThrownBy(attempt)
        .isInstanceOf(SignOnException.class)
        .hasMessageContainingAll(messageParts);
  }

  private void handle(HttpExchange exchange) throws IOException {
    Response response =
        responses.getOrDefault(exchange.getRequestURI().getPath(), new Response(404, "", Map.of()));
    exchange.getResponseHeaders().add("Content-Type", "application/json; charset=utf-8");
    response.headers().forEach(exchange.getResponseHeaders()::add);
    exchange.sendResponseHeaders(response.status(), 0);
    try (OutputStream out = exchange.getResponseBody()) {
      out.write(expandJson(response.json()).getBytes(UTF_8));
    }
  }

  String expandJson(String text) {
    return text.replace('\'', '"')
        .replace("~", "http://127.0.0.1:" + server.getAddress().getPort());
  }

  void stub(String path, int status, String json) {
    stub(path, status, json, Map.of());
  }

  void stub(String path, int status, String json, Map<String, String> headers) {
    responses.put(path, new Response(status, json, headers));
  }

  /** Publishes a discovery document with these extra fields, and configures its issuer. */
  void publishDiscovery(String path, String fields) throws ParseException {
    Map<String, Object> document =
        json(
            """
            {'issuer':'~%s','authorization_endpoint':'~/authorize','token_endpoint':'~/token',
             'userinfo_endpoint':'~/userinfo','jwks_uri':'~/keys',
             'subject_types_supported':['public'],'id_token_signing_alg_values_supported':['RS256']}"""
                .formatted(path));
    document.putAll(json(fields));
    stub(
        path.replaceFirst("/$", "") + "/.well-known/openid-configuration",
        200,
        JSONObjectUtils.toJSONString(document));
    configure("issuer", "~" + path);
  }

  void setJwsHeader(String header) {
    this.header = header;
  }

  /** Sets {@code justonce.oidc.<name>}; null removes it. */
  void configure(String name, String value) {
    settings.put(name, value == null ? null : expandJson(value));
  }

  OidcProvider discover() throws IOException {
    return new OidcProvider(
        OidcSettings.read(
                name -> Optional.ofNullable(settings.get(name.replace("justonce.oidc.", ""))))
            .orElseThrow(),
        http);
  }

  /** Validates an access token with these claims. Later claims override; null removes a claim. */
  ApiClient authenticate(String... claims) throws Exception {
    return discover().callerOf(sign(mergeClaims(claims)));
  }

  /** Logs in to the console with an ID token of these claims. */
  CodeFlow.Login logIn(String... claims) throws Exception {
    CodeFlow flow = new CodeFlow(discover(), CONSOLE_URL, "of the browser");
    String nonce =
        URLUtils.parseParameters(flow.begin(new State()).getRawQuery()).get("nonce").get(0);
    Map<String, Object> mergedClaims = mergeClaims(claims);
    mergedClaims.put("nonce", nonce);
    stub(
        "/token",
        200,
        "{'token_type':'bearer','expires_in':3600,'access_token':'opaque','id_token':'%s'}"
            .formatted(sign(mergedClaims)));
    return flow.finish("code");
  }

  private Map<String, Object> mergeClaims(String... claims) throws ParseException {
    long now = Instant.now().getEpochSecond();
    Map<String, Object> mergedClaims = new HashMap<>(Map.of("iat", now, "exp", now + 3600));
    for (String overrides : claims) {
      mergedClaims.putAll(json(overrides));
    }
    mergedClaims.values().removeIf(value -> value == null);
    return mergedClaims;
  }

  private String sign(Map<String, Object> claims) throws ParseException, JOSEException {
    JWSObject token = new JWSObject(JWSHeader.parse(json(header)), new Payload(claims));
    token.sign(new RSASSASigner(SIGNING_KEY));
    return token.serialize();
  }

  private Map<String, Object> json(String text) throws ParseException {
    return JSONObjectUtils.parse(expandJson(text));
  }

  void stopServer() {
    server.stop(0);
  }

  @Override
  public void close() {
    http.close();
    stopServer();
  }
}
