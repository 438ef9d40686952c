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
import org.justonce.messaging.jms.Destinations;
import org.justonce.messaging.outbox.OutboxRelay;
import org.justonce.reply.ReplyRelay;
import org.justonce.reply.UndeliverableReplies;

/** The console page of the JMS queues, their consumers and undeliverable replies. */
@Named("queues")
@ApplicationScoped
public class QueuesPage {
  private static final String PAGE_URL = "queues.xhtml";
  private static final int MAX_REPLY_QUEUES = 100;
  private static final int MAX_DEPTH = 1000;

  @Inject private DestinationWatch queueMonitor;
  @EJB private OutboxRelay outboxRelay;
  @Inject private PairWatch failoverPairWatch;
  @Inject private ReplyRelay replyRelay;
  @Inject private UnreadableDeadLetters unreadableLetters;

  /** Returns an alert for each queue with dead letters that cannot be read through JMS. */
  public List<Concern> getUnreadableLetterConcerns() {
    return getItems().stream()
        .map(QueueState::queue)
        .map(queue -> unreadableLettersConcern(queue, unreadableLetters.messageIds(queue)))
        .filter(concern -> concern.count() > 0)
        .toList();
  }

  private static Concern unreadableLettersConcern(ConsumedQueue queue, List<String> ids) {
    return new Concern(
        Concern.countWithNoun(ids.size(), "unreadable dead letter") + " of " + queue.consumer(),
        ids.size(),
        null,
        "The broker cannot convert messageID %s in %s, as with an AMQP map within a map. Read and delete it at the broker, and ask its sender for JSON text."
            .formatted(String.join(", ", ids), Destinations.configured().deadLetters(queue)),
        PAGE_URL,
        true);
  }

  /** Returns an alert while both brokers of a failover pair are active (split brain). */
  public List<Concern> getSplitBrainConcerns() {
    return failoverPairWatch.splitBrain().stream()
        .map(
            split ->
                new Concern(
                    "Both brokers are active", 1, split.since(), split.advice(), PAGE_URL, true))
        .toList();
  }

  public List<QueueState> getItems() {
    return queueMonitor.queues();
  }

  /** Returns the status code to display for a queue. */
  public String status(QueueState state) {
    if (!outboxRelay.reachesBroker().orElse(true)) {
      return "BROKER_UNAVAILABLE";
    }
    if (state.fault() != null || Integer.valueOf(0).equals(state.consumers())) {
      return "FAILING";
    }
    return state.consumers() == null ? "NOT_KNOWN" : "CONSUMING";
  }

  /** Returns the number of messages in a queue, or a dash if the broker does not report it. */
  public String depth(QueueState state) {
    int depth =
        outboxRelay.reachesBroker().orElse(true)
            ? queueMonitor.depth(state.queue(), MAX_DEPTH).orElse(-1)
            : -1;
    return depth < 0
        ? "–"
        : String.format(Locale.ENGLISH, depth < MAX_DEPTH ? "%,d" : "%,d+", depth);
  }

  public List<String> getQueuesWithDropPolicy() {
    return queueMonitor.lossyDestinations();
  }

  public List<UndeliverableReplies> getUndeliverableReplies() {
    return replyRelay.undeliverable().stream().limit(MAX_REPLY_QUEUES).toList();
  }

  /** Returns the queue and broker problems that need an operator. */
  public List<Concern> concerns() {
    List<Concern> concerns = new ArrayList<>(getUnreadableLetterConcerns());
    concerns.addAll(getSplitBrainConcerns());
    for (QueueState state : getItems()) {
      if (state.fault() != null) {
        String title = "Queue " + state.queue().queue() + " is not consumed";
        concerns.add(new Concern(title, 1, state.since(), state.fault(), PAGE_URL, true));
      }
    }
    if (!getQueuesWithDropPolicy().isEmpty()) {
      String advice = "Replace its policy DROP by PAGE, BLOCK or FAIL.";
      concerns.add(new Concern("The broker may drop messages", 1, null, advice, PAGE_URL, true));
    }
    List<UndeliverableReplies> undeliveredReplies = replyRelay.undeliverable();
    if (!undeliveredReplies.isEmpty()) {
      concerns.add(
          new Concern(
              "Replies wait for " + Concern.countWithNoun(undeliveredReplies.size(), "destination"),
              undeliveredReplies.size(),
              undeliveredReplies.get(0).since(),
              "Create the reply queue, or make room in it. The requests themselves were processed.",
              PAGE_URL,
              false));
    }
    return concerns;
  }
}
