package org.justonce.endpoint;

import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Restricts where webhooks may be sent, to prevent server-side request forgery. HTTPS may go to
 * public addresses and allowed networks; plain HTTP only to an allowed loopback address.
 *
 * <p>Sources: the IANA registries of special-purpose IPv4 and IPv6 addresses (RFC 6890); RFC 4291,
 * section 2.5.5, and RFC 6052, section 2.1, for IPv4 inside IPv6.
 */
final class TargetPolicy {

  static final int MAX_URL_LENGTH = 1024;

  /** The last entry is Azure's internal platform address. */
  private static final List<Network> NOT_PUBLIC =
      networks(
          "0.0.0.0/8",
          "10.0.0.0/8",
          "100.64.0.0/10",
          "127.0.0.0/8",
          "169.254.0.0/16",
          "172.16.0.0/12",
          "192.0.0.0/24",
          "192.0.2.0/24",
          "192.88.99.0/24",
          "192.168.0.0/16",
          "198.18.0.0/15",
          "198.51.100.0/24",
          "203.0.113.0/24",
          "224.0.0.0/3",
          "2001::/23",
          "2001:db8::/32",
          "2002::/16",
          "3fff::/20",
          "168.63.129.16");

  static final List<Network> LOOPBACK = networks("127.0.0.0/8", "::1");

  private static final Network GLOBAL_IPV6 = Network.parse("2000::/3");
  private static final Network NAT64 = Network.parse("64:ff9b::/96");
  private static final byte[] IPV4_MAPPED_PREFIX = {0, 0, 0, 0, 0, 0, 0, 0, 0, 0, -1, -1};

  /** Matches hosts that look like IP addresses, including ambiguous forms such as 0x7f.1. */
  private static final Pattern NUMERIC_HOST = Pattern.compile("\\[.*|(.*\\.)?[0-9][^.]*\\.?");

  private final List<Network> allowedNetworks;

  TargetPolicy(List<Network> allowedNetworks) {
    this.allowedNetworks = List.copyOf(allowedNetworks);
  }

  static List<Network> networks(String... texts) {
    return Stream.of(texts).map(Network::parse).toList();
  }

  /** Whether a connection with or without TLS may be made to the address. */
  boolean permits(InetAddress target, boolean isTls) {
    byte[] address = target.getAddress();
    if (address.length == 16 && Arrays.equals(address, 0, 12, IPV4_MAPPED_PREFIX, 0, 12)) {
      address = Arrays.copyOfRange(address, 12, 16);
    }
    boolean isAllowed = isIn(allowedNetworks, address);
    return isTls ? isAllowed || isPublic(address) : isAllowed && isIn(LOOPBACK, address);
  }

  private static boolean isPublic(byte[] address) {
    if (NAT64.contains(address)) {
      return isPublic(Arrays.copyOfRange(address, 12, 16));
    }
    return (address.length == 4 || GLOBAL_IPV6.contains(address)) && !isIn(NOT_PUBLIC, address);
  }

  private static boolean isIn(List<Network> networks, byte[] address) {
    return networks.stream().anyMatch(network -> network.contains(address));
  }

  /**
   * Returns an error message if the URL is not permitted. Host names are not resolved here but
   * checked at each connection, because their addresses can change.
   */
  Optional<String> validateUrl(String url) {
    if (url.length() > MAX_URL_LENGTH || !url.matches("[!-~]+")) {
      return Optional.of("must have 1 to " + MAX_URL_LENGTH + " ASCII characters, without spaces");
    }
    if (!url.matches("https?://.*")) {
      return Optional.of("must begin with https://, in small letters");
    }
    try {
      URI uri = new URI(url);
      if (uri.getHost() == null) {
        return Optional.of("must have a host name, as https://shop.example/events has");
      }
      if (uri.getRawUserInfo() != null || uri.getRawFragment() != null) {
        return Optional.of("must have no user, password or fragment");
      }
      if (uri.getPort() == 0 || uri.getPort() > 65535) {
        return Optional.of("must have a port from 1 to 65535");
      }
      return validateHost(uri.getHost(), uri.getScheme().equals("https"));
    } catch (URISyntaxException e) {
      return Optional.of("must be a URL: " + e.getReason());
    }
  }

  private Optional<String> validateHost(String host, boolean isTls) {
    Optional<InetAddress> address =
        host.equalsIgnoreCase("localhost")
            ? Optional.of(InetAddress.getLoopbackAddress())
            : Network.parseLiteral(host);
    if (address.isEmpty() && NUMERIC_HOST.matcher(host).matches()) {
      return Optional.of("must have a host name, or an IP address in its usual form");
    }
    if (address.map(literal -> permits(literal, isTls)).orElse(isTls)) {
      return Optional.empty();
    }
    return Optional.of(
        isTls
            ? "must not lead to a private address, unless an operator has allowed it"
            : "must use https; http is for loopback in development");
  }
}
