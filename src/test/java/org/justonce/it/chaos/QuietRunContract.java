package org.justonce.it.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.justonce.it.rig.BrokerWatch;
import org.justonce.it.rig.CallerCrowd;
import org.justonce.it.rig.EventSubscription;
import org.justonce.it.rig.PaymentQueue;
import org.justonce.it.rig.Settlement;
import org.justonce.it.rig.Site;

/**
 * Messages and their duplicates on a server whose broker is embedded, and on which nothing else
 * goes on: they take effect once, and the server says no word about it.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class QuietRunContract {

  static final List<String> EVENTS = List.of("1 order.placed", "2 order.paid");

  private static final int MESSAGES = Integer.getInteger("messages.quiet", 600);
  private static final int OF_WHICH_ONE_TWICE = 4;
  private static final int COPIED = 10;
  private static final int COPIES = 10;
  private static final Duration PATIENCE = Duration.ofSeconds(120 + MESSAGES / 20);

  final Site site;
  private final String knownWarning;
  private final List<String> saidAtStart;

  /**
   * @param knownWarning a text that only a warning at the start has
   */
  QuietRunContract(Site site, String knownWarning) {
    this.site = site;
    this.knownWarning = knownWarning;
    this.saidAtStart = site.server().complaints();
  }

  @AfterAll
  void end() {
    site.server().close();
  }

  static String unique() {
    return UUID.randomUUID().toString();
  }

  String brokerUrl() {
    return site.server().setup().brokerUrl();
  }

  static void awaitSoon(String what, BooleanSupplier condition) {
    await(what).atMost(PATIENCE).until(condition::getAsBoolean);
  }

  List<InsistentSender.Letter> letters(String id, List<String> orders) {
    return IntStream.range(0, orders.size())
        .mapToObj(
            i -> new InsistentSender.Letter(id + "-" + i, Settlement.of(orders.get(i)).asEvent()))
        .toList();
  }

  List<String> place(String id, int number) {
    try (CallerCrowd callers = new CallerCrowd(id, site)) {
      return callers.place(number);
    }
  }

  long like(String table, String column, String id) {
    return site.rows()
        .count("SELECT COUNT(*) FROM " + table + " WHERE " + column + " LIKE ?", id + "%");
  }

  void awaitAllEventsSent() {
    awaitSoon(
        "the outbox is told",
        () -> site.rows().count("SELECT COUNT(*) FROM outbox WHERE sent_at IS NULL") == 0);
  }

  void assertAllTakenOnce(String id, List<String> orders) {
    awaitSoon("all are in the inbox", () -> like("inbox", "message_id", id) == orders.size());
    try (BrokerWatch watch = BrokerWatch.at(brokerUrl());
        PaymentQueue queue = site.queue()) {
      awaitSoon("the queue is empty", () -> watch.messages("justonce.payment-results") == 0);
      assertThat(queue.deadMessages()).noneMatch(message -> message.startsWith(id));
    }
    assertThat(like("message_failure", "message_id", id)).isZero();
    awaitAllEventsSent();
  }

  @Test
  void theServerHasNothingToComplainAboutAtItsStart() {
    assertThat(saidAtStart).allMatch(line -> line.contains(knownWarning));
  }

  @Test
  void messagesAndDuplicatesTakeEffectOnceAndNothingIsLogged() {
    assertQuiet(
        MESSAGES * OF_WHICH_ONE_TWICE / (OF_WHICH_ONE_TWICE + 1),
        letters -> {
          List<InsistentSender.Letter> withDuplicates = new ArrayList<>();
          for (int i = 0; i < letters.size(); i++) {
            withDuplicates.add(letters.get(i));
            if (i % OF_WHICH_ONE_TWICE == 0) {
              withDuplicates.add(letters.get(i));
            }
          }
          return withDuplicates;
        });
  }

  @Test
  void manyCopiesAtOnceTakeEffectOnceAndNothingIsLogged() {
    assertQuiet(
        COPIED,
        letters ->
            letters.stream()
                .flatMap(letter -> Collections.nCopies(COPIES, letter).stream())
                .toList());
  }

  private void assertQuiet(
      int number, Function<List<InsistentSender.Letter>, List<InsistentSender.Letter>> sent) {
    String id = unique();
    final List<String> before = site.server().complaints();
    EventSubscription events = EventSubscription.openEmbedded(brokerUrl(), id);
    List<String> orders = place(id, number);
    new InsistentSender(brokerUrl()).send(sent.apply(letters(id, orders))).join();

    assertAllTakenOnce(id, orders);
    var told = events.takeByOrder();
    assertThat(told.keySet()).containsExactlyInAnyOrderElementsOf(orders);
    assertThat(told.values()).allMatch(EVENTS::equals);
    assertThat(site.server().complaints()).containsExactlyInAnyOrderElementsOf(before);
  }
}
