package org.justonce.node.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.net.MalformedURLException;
import java.net.URL;
import java.util.List;

/** The headers by which a server and its JAX-RS implementation find the operation of a request. */
class RequestHeadersFuzz {

  private static final String PATH = "/path?query";

  @FuzzTest(maxDuration = "1m")
  void aHostLeavesThePathAloneAndRangesCanBeWeighed(byte[] data) {
    String header = new String(data, ISO_8859_1);
    assertThat(HostSyntax.isOneHost(List.of(header, header), "HTTP/1.1")).isFalse();
    if (HostSyntax.isOneHost(List.of(header), "HTTP/1.1")) {
      assertThat(pathAt(header.strip())).isEqualTo(PATH);
    }
    if (AcceptSyntax.hasValidWeights(header)) {
      for (String range : header.split(",")) {
        lookAtWeights(range.split(";"));
      }
    }
  }

  /** What is no URL leads nowhere. */
  @SuppressWarnings("deprecation") // Servers parse with URL, which accepts more than URI.
  private static String pathAt(String host) {
    try {
      return new URL("http://" + host + PATH).getFile();
    } catch (MalformedURLException e) {
      return PATH;
    }
  }

  private static void lookAtWeights(String[] typeAndParameters) {
    for (int i = 1; i < typeAndParameters.length; i++) {
      String[] sides = typeAndParameters[i].split("=", 2);
      if (sides[0].trim().equalsIgnoreCase("q")) {
        assertThat(sides).hasSize(2);
        assertThat(Float.parseFloat(sides[1])).isBetween(0f, 1f);
      }
    }
  }
}
