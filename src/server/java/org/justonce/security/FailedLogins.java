package org.justonce.security;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import jakarta.inject.Inject;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.regex.Pattern;
import org.justonce.container.NodeSingleton;
import org.justonce.node.Configured;
import org.justonce.setting.Setting;

/**
 * Slows down whoever tries API keys: after so many that were not good, those from the same address
 * are refused without a look at the database until its time is over, which begins with the first.
 * One key that is sent again and again, as by a client that was forgotten when its key was
 * replaced, counts once for the others, and after as many times has to wait itself. Keys that were
 * good on this node in the last hour are looked up all the same, so that nobody is locked out by
 * others behind the same proxy.
 *
 * <p>Each node counts for itself, in memory of a fixed size. An address is that of the connection,
 * or what the container's {@code remoteIp} makes of it; of IPv6 it is the network of 64 bits, since
 * that is what one subscriber has.
 */
@NodeSingleton
class FailedLogins {

  private static final Pattern IPV6 = Pattern.compile("[0-9A-Fa-f.]*:[0-9A-Fa-f:.]*");
  private static final int NETWORK_BYTES = 8;
  private static final int ADDRESSES = 10_000;
  private static final int GOOD_KEYS = 10_000;
  private static final Duration GOOD = Duration.ofHours(1);

  private final int maxFailures;
  private final Duration window;
  private final Cache<String, Failures> failures;
  private final Cache<String, Boolean> goodKeys =
      Caffeine.newBuilder().maximumSize(GOOD_KEYS).expireAfterWrite(GOOD).build();

  /** As configured. */
  @Inject
  FailedLogins(
      @Configured(Setting.LOGIN_MAX_FAILURES) int maxFailures,
      @Configured(Setting.LOGIN_FAILURE_WINDOW) Duration window) {
    this.maxFailures = maxFailures;
    this.window = window;
    this.failures = Caffeine.newBuilder().maximumSize(ADDRESSES).expireAfterWrite(window).build();
  }

  /** Of one address, since the first of them: how often each key was sent. */
  private record Failures(long begin, ConcurrentMap<String, Integer> keys) {

    boolean isAtLimit(String keyHash, int most) {
      return keys.size() >= most || keys.getOrDefault(keyHash, 0) >= most;
    }
  }

  /**
   * For how long a key from this address is not to be looked up.
   *
   * @param keyHash of a key that was sent
   * @return in seconds, 1 or more; empty when it may be looked up
   */
  OptionalInt secondsToWait(String address, String keyHash) {
    Failures known = failures.getIfPresent(source(address));
    if (known == null
        || !known.isAtLimit(keyHash, maxFailures)
        || goodKeys.getIfPresent(keyHash) != null) {
      return OptionalInt.empty();
    }
    Duration left = window.minusNanos(System.nanoTime() - known.begin());
    return OptionalInt.of((int) Math.max(1, left.toSeconds() + 1));
  }

  /** A key from this address was not good. */
  void failed(String address, String keyHash) {
    goodKeys.invalidate(keyHash);
    failures
        .get(source(address), any -> new Failures(System.nanoTime(), new ConcurrentHashMap<>()))
        .keys()
        .merge(keyHash, 1, Integer::sum);
  }

  /** A key was good. */
  void succeeded(String keyHash) {
    goodKeys.put(keyHash, true);
  }

  /** Never asks a name server: what is no IPv6 address stays as it is. */
  private static String source(String address) {
    if (!address.contains(":") || !IPV6.matcher(address).matches()) {
      return address;
    }
    try {
      byte[] bytes = InetAddress.getByName(address).getAddress();
      return bytes.length <= 4 ? address : HexFormat.of().formatHex(bytes, 0, NETWORK_BYTES);
    } catch (UnknownHostException e) {
      return address;
    }
  }
}
