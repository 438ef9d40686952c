package org.justonce.endpoint;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** A range of IP addresses, such as {@code 10.0.0.0/8}. */
final class Network {

  private static final String OCTET = "(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])";
  private static final Pattern IPV4 = Pattern.compile("(" + OCTET + "\\.){3}" + OCTET);
  private static final Pattern IPV6 = Pattern.compile("[0-9a-fA-F]*:[0-9a-fA-F:.]+");

  private final byte[] first;
  private final int bits;

  private Network(byte[] first, int bits) {
    this.first = first;
    this.bits = bits;
  }

  /**
   * Reads a range in CIDR notation, or one address.
   *
   * @throws IllegalArgumentException when it is neither
   */
  static Network parse(String text) {
    String[] parts = text.split("/", 2);
    Optional<InetAddress> address = literal(parts[0]);
    if (address.isPresent() && (parts.length == 1 || parts[1].matches("[0-9]{1,3}"))) {
      byte[] first = address.get().getAddress();
      int bits = parts.length == 1 ? first.length * 8 : Integer.parseInt(parts[1]);
      if (bits <= first.length * 8) {
        return new Network(first, bits);
      }
    }
    throw new IllegalArgumentException("'" + text + "' is no IP address or range like 10.1.0.0/16");
  }

  /** The address that the text spells in the usual way. Asks no name server. */
  static Optional<InetAddress> literal(String text) {
    try {
      if (IPV6.matcher(text).matches()) {
        return Optional.of(InetAddress.getByName("[" + text + "]"));
      }
      return IPV4.matcher(text).matches()
          ? Optional.of(InetAddress.getByName(text))
          : Optional.empty();
    } catch (UnknownHostException e) {
      return Optional.empty();
    }
  }

  /** Whether the address of 4 or 16 bytes is in the range. */
  boolean contains(byte[] address) {
    return address.length == first.length
        && IntStream.range(0, bits)
            .allMatch(i -> ((address[i / 8] ^ first[i / 8]) & (0x80 >> (i % 8))) == 0);
  }
}
