package org.justonce.it.servers;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigInteger;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.justonce.fixture.Ports;
import org.justonce.it.rig.Manual;
import org.justonce.it.rig.OwnServers;
import org.yaml.snakeyaml.Yaml;

/**
 * Tests the files for Open Liberty that the Helm chart renders. {@code .ci/check-chart} installs
 * Helm.
 */
@OwnServers
@Tag("not-per-server")
@Tag("proof")
class ChartIT {

  private static final String HELM =
      System.getProperty("justonce.test.helm", "target/kubernetes/bin/helm");
  private static final String RENDER =
      """
      "$HELM" template justonce src/helm/justonce --show-only templates/proxy.yaml \
      --set image=a,database.host=b,broker.host=c,secret.name=d \
      --set "trustedProxies={$PROXIES}" --set-literal "serverXml=$XML"\
      """;

  private final int port = Ports.free();

  @TempDir private Path folder;

  private static String helm(String script, List<String> proxies, String serverXml)
      throws IOException {
    return Manual.run(
        script,
        Path.of("."),
        Map.of("HELM", HELM, "PROXIES", String.join(",", proxies), "XML", serverXml));
  }

  private static Map<String, String> files(List<String> proxies, String serverXml)
      throws IOException {
    Map<String, Map<String, String>> configMap = new Yaml().load(helm(RENDER, proxies, serverXml));
    return configMap.get("data");
  }

  @ParameterizedTest
  @ValueSource(strings = {"100.127.9.255", "0.0.0.0", "FD00:a:0:1bc::f0", "::1", "2001:db8::"})
  void aNetworkOfAnyLengthMatchesItsAddressesAndNoOthers(String text) throws IOException {
    byte[] address = InetAddress.getByName(text).getAddress();
    int bits = address.length * Byte.SIZE;
    List<String> networks = IntStream.rangeClosed(0, bits).mapToObj(n -> text + "/" + n).toList();
    String[] patterns =
        files(networks, "")
            .get("proxy.xml")
            .replaceAll(".*proxies=\"([^\"]*)\".*", "$1")
            .split("(?<=\\))\\|(?=\\()", -1);
    for (int length = 0; length <= bits; length++) {
      Pattern pattern = Pattern.compile(patterns[length]);
      BigInteger hostBits = BigInteger.ONE.shiftLeft(bits - length).subtract(BigInteger.ONE);
      assertThat(flip(address, hostBits)).matches(pattern);
      for (int bit = 0; bit < bits; bit++) {
        String neighbour = flip(address, BigInteger.ONE.shiftLeft(bit));
        assertThat(pattern.matcher(neighbour).matches())
            .as("%s in %s", neighbour, networks.get(length))
            .isEqualTo(hostBits.testBit(bit));
      }
    }
  }

  /** Returns the address with these bits inverted, written as Open Liberty sees a peer. */
  private static String flip(byte[] address, BigInteger bits) throws IOException {
    byte[] flipped = address.clone();
    for (int i = 0; i < flipped.length; i++) {
      flipped[flipped.length - 1 - i] ^= bits.shiftRight(i * Byte.SIZE).byteValue();
    }
    InetAddress peer =
        flipped.length == 4
            ? InetAddress.getByAddress(flipped)
            : Inet6Address.getByAddress(null, flipped, -1);
    return peer.getHostAddress();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ingress",
        "10.*",
        "1.2.3",
        "1.2.3.256",
        "1.2.3.4/33",
        "1.2.3.4/",
        "1::2::3",
        "1:2/8"
      })
  void aMalformedNetworkIsRejected(String network) throws IOException {
    assertThat(helm("! " + RENDER, List.of(network), "")).contains(network + " is not an address");
  }

  @Test
  void aNodeTrustsTheListedProxiesAndReadsTheServerXml() throws IOException {
    Path config = Files.createDirectories(folder.resolve("justonce-data/config"));
    String serverXml =
        """
        <server>
          <headers id="answers"><add>X-Site: north</add></headers>
        </server>
        """;
    for (var file :
        files(List.of("127.0.0.2", "100.64.0.0/10", "fd00::/8"), serverXml).entrySet()) {
      Files.writeString(config.resolve(file.getKey()), file.getValue());
    }
    try (PackagedServer server =
        new PackagedServer(folder, Map.of("JUSTONCE_HTTP_PORT", String.valueOf(port)))) {
      server.awaitReady();
      String trusted = "Location: https://";
      String ignored = "Location: http://";
      assertThat(openConsole("127.0.0.2", "")).contains(trusted, "X-Site: north");
      assertThat(openConsole("127.0.0.3", "")).contains(ignored);
      // A test cannot connect from these networks, but a node checks earlier proxies the same way.
      assertThat(openConsole("127.0.0.2", ", 100.127.255.254")).contains(trusted);
      assertThat(openConsole("127.0.0.2", ", 100.128.0.1")).contains(ignored);
      assertThat(openConsole("127.0.0.2", ", fd12:0:0:0:0:0:0:1")).contains(trusted);
      assertThat(openConsole("127.0.0.2", ", fc12:0:0:0:0:0:0:1")).contains(ignored);
    }
  }

  private String openConsole(String proxyAddress, String earlierProxies) throws IOException {
    String request =
        """
        GET /admin/index.xhtml HTTP/1.1
        Host: shop.example
        Connection: close
        X-Forwarded-Proto: https
        X-Forwarded-For: 203.0.113.7%s

        """
            .formatted(earlierProxies);
    try (Socket socket =
        new Socket(
            InetAddress.getLoopbackAddress(), port, InetAddress.getByName(proxyAddress), 0)) {
      socket.getOutputStream().write(request.replace("\n", "\r\n").getBytes(ISO_8859_1));
      return new String(socket.getInputStream().readAllBytes(), ISO_8859_1);
    }
  }
}
