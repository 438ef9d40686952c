package org.justonce.it.servers;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.CookieManager;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest.BodyPublisher;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.justonce.fixture.Ports;
import org.justonce.fixture.ProcessEnd;
import org.justonce.it.rig.Call;
import org.justonce.it.rig.Manual;
import org.justonce.it.rig.ServerFolder;
import org.justonce.it.rig.TestCertificate;

/** Runs nginx with the manual's {@code nginx.conf}, changing only addresses and file names. */
final class Nginx implements AutoCloseable {

  private static final String PROGRAM =
      System.getProperty("justonce.test.nginx", "/usr/sbin/nginx");
  private static final int READ_TIMEOUT_MS = 120_000;

  final int publicPort = Ports.free();
  final int operatorsPort = Ports.free();

  private final Path folder = ServerFolder.ofTests().resolve("nginx-" + publicPort);
  private final TestCertificate certificate = TestCertificate.create("nginx", folder);
  private final SSLContext tls = TestCertificate.trusting(certificate.keystore());
  private final HttpClient http =
      HttpClient.newBuilder().sslContext(tls).cookieHandler(new CookieManager()).build();
  private final Process process;

  /** Starts nginx in front of the nodes on these ports, and waits until it listens. */
  Nginx(List<Integer> nodePorts) throws IOException {
    Path configuration = Files.writeString(folder.resolve("nginx.conf"), configuration(nodePorts));
    Files.deleteIfExists(folder.resolve("access.log"));
    Path output = folder.resolve("output.log");
    String options =
        "daemon off; pid %s/pid; user %s;".formatted(folder, System.getProperty("user.name"));
    process =
        new ProcessBuilder(PROGRAM, "-e", "stderr", "-c", configuration.toString(), "-g", options)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    await("nginx").until(() -> Files.exists(folder.resolve("pid")) || !process.isAlive());
    assertThat(process.isAlive()).as(Files.readString(output)).isTrue();
  }

  private String configuration(List<Integer> nodePorts) throws IOException {
    String temporaryFolders =
        Stream.of("client_body", "proxy", "fastcgi", "scgi", "uwsgi")
            .map(kind -> "%s_temp_path %s/%1$s;".formatted(kind, folder))
            .collect(Collectors.joining());
    String nodes =
        nodePorts.stream()
            .map(port -> "server 127.0.0.1:" + port + "$1")
            .collect(Collectors.joining());
    return Files.readString(Manual.example("nginx.conf"))
        .replaceFirst("server 127.0.0.1:9080(.*;)", nodes)
        .replace("listen 443 ", "listen 127.0.0.1:" + publicPort + " ")
        .replace("listen 127.0.0.1:8443 ", "listen 127.0.0.1:" + operatorsPort + " ")
        .replace("/etc/justonce/certificate.pem", certificate.certificate().toString())
        .replace("/etc/justonce/key.pem", certificate.key().toString())
        .replace("/var/log/nginx", folder.toString())
        .replace("\nhttp {", "\nhttp {" + temporaryFolders);
  }

  /** Prepares a request of a client that keeps its cookies. */
  Call call(int port, String method, String path, BodyPublisher body) {
    return new Call(http, URI.create("https://localhost:" + port + path), method, body);
  }

  /** Connects from this loopback address, and sends the text with HTTP's line endings. */
  Socket send(String clientAddress, int port, String text) throws IOException {
    Socket socket =
        tls.getSocketFactory()
            .createSocket("127.0.0.1", port, InetAddress.getByName(clientAddress), 0);
    socket.setSoTimeout(READ_TIMEOUT_MS);
    socket.getOutputStream().write(text.replace("\n", "\r\n").getBytes(ISO_8859_1));
    return socket;
  }

  /** Sends a request exactly as it is given, and returns the whole response. */
  String exchange(String clientAddress, int port, String methodAndTarget, String headers)
      throws IOException {
    String head = "%s HTTP/1.1\nHost: shop.example:8443\nConnection: close\n%s\n";
    try (Socket socket = send(clientAddress, port, head.formatted(methodAndTarget, headers))) {
      return new String(socket.getInputStream().readAllBytes(), ISO_8859_1);
    }
  }

  /** Returns the access log's lines with this text. Each names the nodes that nginx has tried. */
  List<String> logLines(String text) throws IOException {
    return Files.readAllLines(folder.resolve("access.log")).stream()
        .filter(line -> line.contains(text))
        .toList();
  }

  @Override
  public void close() {
    process.destroy();
    ProcessEnd.await(process);
  }
}
