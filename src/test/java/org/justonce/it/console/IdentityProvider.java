package org.justonce.it.console;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.justonce.fixture.JsonText;
import org.justonce.fixture.Ports;
import org.justonce.fixture.ProcessEnd;
import org.justonce.it.rig.ServerFolder;

/**
 * Runs the npm package oidc-provider on loopback. Its URL uses {@code localhost}, so that browsers
 * treat it as a different site than the console on 127.0.0.1.
 */
final class IdentityProvider implements AutoCloseable {
  private final int port = Ports.free();
  private final Process nodeProcess;

  IdentityProvider(int justoncePort) throws IOException {
    Path folder =
        Files.createTempDirectory(Files.createDirectories(ServerFolder.ofTests()), "oidc");
    Files.copy(Path.of("src/test/resources/identity-provider.mjs"), folder.resolve("main.mjs"));
    nodeProcess =
        new ProcessBuilder(
                "sh",
                "-c",
                "npm install --prefix . --ignore-scripts --no-audit --no-fund oidc-provider@9.13.3 && exec node main.mjs %d http://127.0.0.1:%d/"
                    .formatted(port, justoncePort))
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("log").toFile())
            .start();
  }

  String issuer() {
    return "http://localhost:" + port;
  }

  /** Waits until the provider is up, and returns a new access token for the client {@code shop}. */
  String accessToken(String audience) {
    return accessToken(audience, "{'groups':['shops']}");
  }

  /** As {@link #accessToken(String)}, with these claims, as JSON in single quotes. */
  String accessToken(String audience, String claims) {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(issuer() + "/token"))
            .header("Content-Type", "application/x-www-form-urlencoded")
            .POST(
                HttpRequest.BodyPublishers.ofString(
                    "grant_type=client_credentials&client_id=shop&client_secret=of-the-tests&resource=urn:"
                        + audience
                        + "&claims_of_test="
                        + URLEncoder.encode(claims.replace('\'', '"'), StandardCharsets.UTF_8)))
            .build();
    String body =
        await()
            .ignoreExceptions()
            .until(
                () ->
                    HttpClient.newHttpClient()
                        .send(request, HttpResponse.BodyHandlers.ofString())
                        .body(),
                text -> text.contains("access_token"));
    return JsonText.object(body).getString("access_token");
  }

  @Override
  public void close() {
    ProcessEnd.kill(nodeProcess);
  }
}
