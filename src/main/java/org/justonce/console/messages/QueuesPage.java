package org.justonce.console.messages;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.justonce.broker.DestinationWatch;
import org.justonce.broker.PairWatch;
import org.justonce.broker.QueueState;
import org.justonce.broker.UnreadableDeadLetters;
import org.justonce.console.page.Concern;
import org.justonce.messaging.ConsumedQueue;
import org.justonce.messaging.Destinations;
import org.justonce.messaging.OutboxRelay;
import org.justonce.reply.ReplyRelay;
import org.justonce.reply.UndeliverableReplies;

/** The queues in the console: their consumers, and replies that cannot be sent. */
@Named("queues")
@ApplicationScoped
public class QueuesPage {
  private static final String ADDRESS = "queues.xhtml";
  private static final int MOST_DESTINATIONS = 100;
  private static final int MOST_COUNTED = 1000;

  @Inject private DestinationWatch destinations;
  @EJB private OutboxRelay relay;
  @Inject private PairWatch pair;
  @Inject private ReplyRelay replies;
  @Inject private UnreadableDeadLetters unreadable;

  /** For each queue with dead letters that only the broker can show. */
  public List<Concern> getUnreadable() {
    return getItems().stream()
        .map(QueueState::queue)
        .map(queue -> unreadable(queue, unreadable.of(queue)))
        .filter(concern -> concern.count() > 0)
        .toList();
  }

  private static Concern unreadable(ConsumedQueue queue, List<String> ids) {
    return new Concern(
        Concern.some(ids.size(), "unreadable dead letter") + " of " + queue.consumer(),
        ids.size(),
        null,
        "The broker cannot convert messageID %s in %s, as with an AMQP map within a map. Read and delete it at the broker, and ask its sender for JSON text."
            .formatted(String.join(", ", ids), Destinations.configured().deadLetters(queue)),
        ADDRESS,
        true);
  }

  /** One while both brokers of a pair are active. */
  public List<Concern> getSplits() {
    return pair.split().stream()
        .map(
            split ->
                new Concern(
                    "Both brokers are active", 1, split.since(), split.advice(), ADDRESS, true))
        .toList();
  }

  public List<QueueState> getItems() {
    return destinations.queues();
  }

  /** How a queue stands, as a state. */
  public String status(QueueState state) {
    if (!relay.reachesBroker().orElse(true)) {
      return "BROKER_UNAVAILABLE";
    }
    if (state.fault() != null || Integer.valueOf(0).equals(state.consumers())) {
      return "FAILING";
    }
    return state.consumers() == null ? "NOT_KNOWN" : "CONSUMING";
  }

  /** How many messages wait in a queue now; a dash if the broker does not tell. */
  public String depth(QueueState state) {
    int depth =
        relay.reachesBroker().orElse(true)
            ? destinations.depth(state.queue(), MOST_COUNTED).orElse(-1)
            : -1;
    return depth < 0
        ? "–"
        : String.format(Locale.ENGLISH, depth < MOST_COUNTED ? "%,d" : "%,d+", depth);
  }

  public List<String> getDropping() {
    return destinations.dropping();
  }

  public List<UndeliverableReplies> getUndeliverable() {
    return replies.undeliverable().stream().limit(MOST_DESTINATIONS).toList();
  }

  /** What of this page needs an operator. */
  public List<Concern> concerns() {
    List<Concern> found = new ArrayList<>(getUnreadable());
    found.addAll(getSplits());
    for (QueueState state : getItems()) {
      if (state.fault() != null) {
        found.add(
            new Concern(
                "Queue " + state.queue().queue() + " is not consumed",
                1,
                state.since(),
                state.fault(),
                ADDRESS,
                true));
      }
    }
    if (!getDropping().isEmpty()) {
      found.add(
          new Concern(
              "The broker may drop messages",
              1,
              null,
              "Replace its policy DROP by PAGE, BLOCK or FAIL.",
              ADDRESS,
              true));
    }
    List<UndeliverableReplies> waiting = replies.undeliverable();
    if (!waiting.isEmpty()) {
      found.add(
          new Concern(
              "Replies wait for " + Concern.some(waiting.size(), "destination"),
              waiting.size(),
              waiting.get(0).since(),
              "Create the reply queue, or make room in it. The requests themselves were processed.",
              ADDRESS,
              false));
    }
    return found;
  }
}
