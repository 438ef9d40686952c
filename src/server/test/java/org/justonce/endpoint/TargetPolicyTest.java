package org.justonce.endpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which webhook URLs and addresses are permitted. No test opens a connection. */
class TargetPolicyTest {

  private final TargetPolicy publicOnly = new TargetPolicy(List.of());

  private static InetAddress address(String text) {
    return Network.parseLiteral(text).orElseThrow();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "0.0.0.0",
        "0.1.2.3",
        "10.0.0.1",
        "10.255.255.255",
        "100.64.0.0",
        "100.100.100.200",
        "127.0.0.1",
        "127.9.9.9",
        "169.254.169.254",
        "172.16.0.0",
        "172.31.255.255",
        "192.0.0.192",
        "192.168.1.1",
        "198.19.0.1",
        "224.0.0.1",
        "255.255.255.255",
        "168.63.129.16",
        "::",
        "::1",
        "0:0:0:0:0:0:0:1",
        "::ffff:10.0.0.1",
        "::ffff:a9fe:a9fe",
        "::FFFF:7F00:1",
        "::10.0.0.1",
        "::ffff:0:10.0.0.1",
        "64:ff9b::10.0.0.1",
        "64:ff9b::a9fe:a9fe",
        "64:ff9b:1::1",
        "2002:a00:1::1",
        "2001:0:4136:e378:8000:63bf:f5ff:fffe",
        "2001:db8::1",
        "fc00::1",
        "fd00:ec2::254",
        "fe80::1",
        "fec0::1",
        "ff02::1"
      })
  void aNonPublicAddressIsRejectedInAnyNotation(String text) {
    assertThat(publicOnly.permits(address(text), true)).isFalse();
    String host = text.contains(":") ? "[" + text + "]" : text;
    assertThat(publicOnly.validateUrl("https://" + host + "/events"))
        .get()
        .asString()
        .contains("private");
  }

  /** Java parses a mapped literal as IPv4, but a resolver can return the 16 bytes. */
  @Test
  void anIpv4MappedAddressIsCheckedAsIpv4() throws UnknownHostException {
    byte[] bytes = {0, 0, 0, 0, 0, 0, 0, 0, 0, 0, -1, -1, 10, 0, 0, 1};
    InetAddress mapped = Inet6Address.getByAddress(null, bytes, 0);
    assertThat(publicOnly.permits(mapped, true)).isFalse();
    assertThat(new TargetPolicy(TargetPolicy.networks("10.0.0.1")).permits(mapped, true)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "9.255.255.255",
        "11.0.0.0",
        "100.63.255.255",
        "100.128.0.0",
        "172.15.255.255",
        "172.32.0.0",
        "223.255.255.255",
        "2001:200::1",
        "2a00::1",
        "64:ff9b::11.0.0.1"
      })
  void aPublicAddressIsPermittedOnlyWithTls(String text) {
    assertThat(publicOnly.permits(address(text), true)).isTrue();
    assertThat(publicOnly.permits(address(text), false)).isFalse();
  }

  @Test
  void allowedNetworksArePermittedButPlainHttpOnlyToLoopback() {
    TargetPolicy policy =
        new TargetPolicy(TargetPolicy.networks("10.1.0.0/17", "fd00::/8", "127.0.0.1"));
    assertThat(
            Stream.of("10.1.127.255", "10.1.128.0", "fd12::1", "fc00::1", "127.0.0.1", "127.0.0.2")
                .filter(text -> policy.permits(address(text), true)))
        .containsExactly("10.1.127.255", "fd12::1", "127.0.0.1");
    assertThat(policy.validateUrl("http://127.0.0.1:8000/")).isEmpty();
    assertThat(policy.validateUrl("http://localhost:8000/")).isEmpty();
    assertThat(policy.validateUrl("http://10.1.0.1/")).get().asString().contains("https");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "shop.example",
        "ftp://shop.example/",
        "file:///etc/passwd",
        "http://shop.example/",
        "https://a:b@shop.example/",
        "https://shop.example/#a",
        "https://shop.example:0/",
        "https://shop.example:65536/",
        "https://shop.example/a b",
        "https://shöp.example/",
        "https://shop.example/%zz",
        "https:///a",
        "https://localhost/",
        "https://LOCALHOST/",
        "https://2130706433/",
        "https://0x7f000001/",
        "https://0177.0.0.1/",
        "https://127.1/",
        "https://184549377/",
        "https://011.0.0.1/",
        "https://[2a00::1%251]/",
        "https://[fe80::1%25eth0]/"
      })
  void aMalformedOrForbiddenUrlIsRejected(String url) {
    assertThat(publicOnly.validateUrl(url)).isPresent();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "https://shop.example",
        "https://1shop.example:8443/a/b?token=c%20d",
        "https://11.0.0.1/",
        "https://[2a00::1]/"
      })
  void anOrdinaryUrlIsAccepted(String url) {
    assertThat(publicOnly.validateUrl(url)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "shop.example",
        "10.0.0.0/33",
        "10.0.0.0/",
        "10.0.0/8",
        "010.0.0.0/8",
        "167772160",
        "[10.0.0.1]",
        "fe80::%1/64",
        "256.0.0.0",
        "::/129",
        "1:2"
      })
  void aMalformedNetworkIsRejected(String text) {
    assertThatThrownBy(() -> Network.parse(text)).isInstanceOf(IllegalArgumentException.class);
  }
}
