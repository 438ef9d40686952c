package org.justonce.messaging;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.justonce.platform.OnPostgres;

/** All that a relay promises holds too when it sends events together. */
@OnPostgres
class RelayInBurstsTest extends RelayTest {

  @Override
  Optional<EventBurst> burst(EventTopic topic) {
    return Optional.of(new EventBurst(() -> new JmsWire(broker.confirmingFactory(), topic)));
  }

  private static List<WaitingEvent> stream(String name) {
    return List.of(
        new WaitingEvent(name + 1, name, 1, "test", "{}", null),
        new WaitingEvent(name + 2, name, 2, "test", "{}", null));
  }

  @Test
  void aBurstConfirmsWhatTheBrokerHasAndSendsNothingBehindARefusal() throws InterruptedException {
    broker.refuse("b1");
    broker.refuse("c2");

    List<WaitingEvent> sent =
        burst(new EventTopic(VmBroker.TOPIC, "_AMQ_DUPL_ID"))
            .orElseThrow()
            .send(
                List.of(stream("a"), stream("b"), stream("c")),
                System.nanoTime() + Duration.ofMinutes(1).toNanos());

    assertThat(sent).extracting(WaitingEvent::id).containsExactlyInAnyOrder("a1", "c1", "a2");
    assertThat(broker.received(3)).containsExactly("a1 test: {}", "c1 test: {}", "a2 test: {}");
  }
}
