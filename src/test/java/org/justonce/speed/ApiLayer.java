package org.justonce.speed;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.justonce.it.rig.Site;

/**
 * What the API layer of a server costs: the same orders without keys, with new keys, and once more;
 * and beside them what is refused, and orders that are read.
 */
final class ApiLayer {

  private static final List<Kind> KINDS =
      List.of(Kind.UNKEYED, Kind.FIRST, Kind.REPLAY, Kind.CONFLICT, Kind.READ);

  private final String prefix;
  private final Shop shop;
  private final Clients clients;
  private int warmUp;
  private double collected;

  /**
   * @param prefix of the names of what is measured, to tell servers apart; empty for none
   * @param clients of the shop
   */
  ApiLayer(String prefix, Shop shop, Clients clients) {
    this.prefix = prefix;
    this.shop = shop;
    this.clients = clients;
  }

  /** Opens a shop on the server for so many clients. */
  static ApiLayer of(String prefix, Site site, int clients) {
    Shop shop = Shop.open(site);
    return new ApiLayer(prefix, shop, new Clients(shop, clients));
  }

  /** Goes before the first round, as {@link Clients#warmUp} does. */
  void warmUp(Duration time) {
    warmUp = clients.warmUp(shop.site().server(), time);
    collected = ServerJvm.collectedSeconds(shop.site().server());
  }

  /** What is measured of clients that have answered keys, by its names. */
  Map<String, Supplier<Slice>> subjects(Slice.Limit slice) {
    Map<String, Supplier<Slice>> subjects = new LinkedHashMap<>();
    KINDS.forEach(kind -> subjects.put(name(kind), () -> clients.send(slice, kind)));
    return subjects;
  }

  /** Under which a kind is measured. */
  String name(Kind kind) {
    return prefix + kind.name().toLowerCase(Locale.ROOT);
  }

  /**
   * Counts the orders.
   *
   * @throws WrongAnswerException when a count is not the right one
   */
  void check() {
    shop.require(clients.orders(), clients.keys());
  }

  String ratios(Rounds seen) {
    String first = name(Kind.FIRST);
    String replay = name(Kind.REPLAY);
    String read = name(Kind.READ);
    return seen.throughput(first, name(Kind.UNKEYED)).atLeast(0.85)
        + seen.p99(first, name(Kind.UNKEYED)).atMost(1.50)
        + seen.throughput(replay, first).atLeast(3.00)
        + seen.throughput(replay, read).atLeast(0.80)
        + seen.throughput(name(Kind.CONFLICT), read).atLeast(0.80);
  }

  /** The throughput of each kind by that on another server. */
  String ratiosBy(ApiLayer other, Rounds seen) {
    return KINDS.stream()
        .map(kind -> seen.throughput(name(kind), other.name(kind)).line())
        .collect(Collectors.joining());
  }

  /** What the server's JVM did from the warm-up until now. */
  String jvm(Rounds seen) {
    double collecting = ServerJvm.collectedSeconds(shop.site().server()) - collected;
    return String.format(
        Locale.ROOT,
        "%safter %,d requests: garbage collection %.2f %% of the time, heap in use then %.0f MiB%n",
        prefix,
        warmUp,
        100 * collecting / seen.seconds(KINDS.stream().map(this::name).toList()),
        ServerJvm.usedMiB(shop.site().server()));
  }
}
