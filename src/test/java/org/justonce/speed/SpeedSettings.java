package org.justonce.speed;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How much is measured; each is a system property.
 *
 * @param clients {@code speed.clients}: connections at once, each with one request under way
 * @param crowds {@code speed.crowds}: numbers of connections with which the API layer is measured,
 *     one after the other; with {@code clients} of them on Derby too
 * @param rounds {@code speed.rounds}: how often each thing is measured
 * @param warmUp {@code speed.warm-up}: seconds of mixed load before, at least
 * @param slice {@code speed.slice}: seconds for which one thing is measured at a time
 * @param keys {@code speed.keys}: answered keys in databases that are compared with the first of
 *     them
 * @param sample {@code speed.sample}: how many of them are replayed to see that they are right
 * @param claims {@code speed.claims}: how often each statement of a claim is measured
 * @param messages {@code speed.messages}: payment results of a slice
 * @param events {@code speed.events}: orders whose events are waited for
 * @param lasting {@code speed.lasting}: seconds for which orders are placed without a pause
 * @param before {@code speed.before}: the archive of an earlier build, to be measured beside this
 *     one
 */
record SpeedSettings(
    int clients,
    List<Integer> crowds,
    int rounds,
    Duration warmUp,
    Duration slice,
    List<Integer> keys,
    int sample,
    int claims,
    int messages,
    int events,
    Duration lasting,
    Optional<Path> before) {

  static SpeedSettings given() {
    return new SpeedSettings(
        Integer.getInteger("speed.clients", 16),
        numbers("speed.crowds", "1,16,64"),
        Integer.getInteger("speed.rounds", 5),
        Duration.ofSeconds(Integer.getInteger("speed.warm-up", 20)),
        Duration.ofSeconds(Integer.getInteger("speed.slice", 5)),
        numbers("speed.keys", "10000,1000000"),
        Integer.getInteger("speed.sample", 1_000),
        Integer.getInteger("speed.claims", 20_000),
        Integer.getInteger("speed.messages", 2_000),
        Integer.getInteger("speed.events", 300),
        Duration.ofSeconds(Integer.getInteger("speed.lasting", 600)),
        Optional.ofNullable(System.getProperty("speed.before")).map(Path::of));
  }

  private static List<Integer> numbers(String name, String standard) {
    return Stream.of(System.getProperty(name, standard).split(",")).map(Integer::valueOf).toList();
  }
}
