package org.justonce.endpoint;

import java.net.InetAddress;
import java.util.Optional;
import java.util.stream.IntStream;

/** A range of IP addresses, such as {@code 10.0.0.0/8}. */
final class Network {

  private final byte[] base;
  private final int prefixLength;

  private Network(byte[] base, int prefixLength) {
    this.base = base;
    this.prefixLength = prefixLength;
  }

  /** Parses a CIDR range or one address; throws {@link IllegalArgumentException} otherwise. */
  static Network parse(String text) {
    String[] parts = text.split("/", 2);
    Optional<InetAddress> address = parseLiteral(parts[0]);
    if (address.isPresent() && (parts.length == 1 || parts[1].matches("[0-9]{1,3}"))) {
      byte[] base = address.get().getAddress();
      int prefixLength = parts.length == 1 ? base.length * 8 : Integer.parseInt(parts[1]);
      if (prefixLength <= base.length * 8) {
        return new Network(base, prefixLength);
      }
    }
    throw new IllegalArgumentException("'" + text + "' is no IP address or range like 10.1.0.0/16");
  }

  /**
   * Parses an IPv4 or IPv6 address without a DNS lookup. Rejects a zone, and IPv4 forms that
   * programs read differently, such as {@code 127.1} and {@code 0177.0.0.1}.
   */
  static Optional<InetAddress> parseLiteral(String text) {
    try {
      return Optional.of(InetAddress.ofLiteral(text))
          .filter(
              address ->
                  text.contains(":") ? !text.contains("%") : address.getHostAddress().equals(text));
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  /** Whether the address of 4 or 16 bytes is in the range. */
  boolean contains(byte[] address) {
    return address.length == base.length
        && IntStream.range(0, prefixLength)
            .allMatch(i -> ((address[i / 8] ^ base[i / 8]) & (0x80 >> (i % 8))) == 0);
  }
}
