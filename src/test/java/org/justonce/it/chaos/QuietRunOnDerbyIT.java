package org.justonce.it.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.justonce.it.rig.BrokerWatch;
import org.justonce.it.rig.CallerCrowd;
import org.justonce.it.rig.EventSubscription;
import org.justonce.it.rig.OwnServers;
import org.justonce.it.rig.ServerSetup;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TestBed;

/** {@link QuietRunContract}, and the end of the quiet: the server is killed, its broker with it. */
@OwnServers
@Tag("proof")
@Tag("not-per-server")
@Tag("messages")
class QuietRunOnDerbyIT extends QuietRunContract {

  private static final int ORDERS = Integer.getInteger("messages.orders", 100);
  private static final int KILLS = Integer.getInteger("messages.kills", 1);
  private static final int SEEDS = Integer.getInteger("messages.seeds", 1);

  QuietRunOnDerbyIT(TestBed bed) {
    super(
        Site.onDerby(bed.start(ServerSetup.derby("quiet-derby", bed.testArchive()))),
        "Using Derby 10.17 which is newer than the version Flyway has been verified with");
  }

  static LongStream seeds() {
    return Stream.generate(System::nanoTime).limit(SEEDS).mapToLong(Long::longValue);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void eventsArriveOnceAndInOrderAlthoughTheServerIsKilled(long seed) {
    Random random = new Random(seed);
    String id = unique();
    EventSubscription events = EventSubscription.openEmbedded(brokerUrl(), id);
    try (CallerCrowd callers = new CallerCrowd(id, site)) {
      CompletableFuture<List<String>> paid = callers.placeAndPay(ORDERS);
      int share = ORDERS * EVENTS.size() / (KILLS + 1);
      for (int i = 0; i < KILLS; i++) {
        int moment = i * share + 1 + random.nextInt(share);
        try (BrokerWatch watch = BrokerWatch.at(brokerUrl())) {
          awaitSoon("some are sent", () -> events.waiting(watch) >= moment);
        }
        site.server().kill();
        site.server().restart();
      }
      List<String> orders = paid.join();
      awaitAllEventsSent();
      var told = events.takeByOrder();
      assertThat(told.keySet()).containsExactlyInAnyOrderElementsOf(orders);
      assertThat(told.values()).allMatch(EVENTS::equals);
    }
  }
}
