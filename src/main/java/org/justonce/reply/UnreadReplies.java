package org.justonce.reply;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedScheduledExecutorService;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.JMSSecurityException;
import jakarta.jms.Message;
import jakarta.jms.Session;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.justonce.messaging.SendLimit;
import org.justonce.platform.Identifiers;
import org.justonce.platform.Log;

/**
 * Watches the queues to which this node has replied without knowing which id the sender waits for,
 * and {@linkplain ReplyQueue#offer offers} a reply that stays unread under the other id, while the
 * queue has a consumer. Nothing is stored: after a failure the sender repeats its request, as for
 * any missing reply.
 */
@ApplicationScoped
class UnreadReplies {
  /** How long a reply is left to its sender before the first offer. The backoff doubles. */
  static final Duration FIRST_BACKOFF = Duration.ofMillis(250);

  private static final Log LOG = Log.of(UnreadReplies.class);
  private static final int MAX_QUEUES = 1_000;

  private final Cache<String, Watch> watches = cache().expireAfterAccess(ReplyQueue.RECENT).build();
  private final Cache<String, Boolean> warnings = cache().build();

  /** The broker logs each access that it denies, so it is not asked again soon. */
  private final Cache<String, Boolean> deniedQueues =
      cache().expireAfterWrite(Duration.ofMinutes(10)).build();

  @Resource private ManagedScheduledExecutorService timer;

  @Inject
  @ConfigProperty(name = "justonce.outbox.transacted-factory")
  private Optional<String> factory;

  private static Caffeine<Object, Object> cache() {
    return Caffeine.newBuilder().maximumSize(MAX_QUEUES).executor(Runnable::run);
  }

  /** Runs a send to one destination, but never during an offer, so that replies stay in order. */
  <T> T watch(List<ReplyAddress> addresses, Supplier<T> send) {
    for (ReplyAddress to : addresses) {
      Correlation ids = to.correlation();
      if (ids.secondId() != null) {
        warn(
            to.destination(),
            "Each gets two replies, so a sender that takes the next message misreads them");
      } else if (ids.otherId() != null) {
        String id = ids.id().equals(ids.messageId()) ? "messageId" : "JMSMessageID";
        warn(
            to.destination(),
            "Each gets one reply under its "
                + id
                + ", which a sender that waits for the other id may miss");
        if (factory.isPresent() && !to.isTopic()) {
          watches.asMap().computeIfAbsent(to.destination(), Watch::new);
        }
      }
    }
    Watch watch = watches.getIfPresent(addresses.get(0).destination());
    return watch == null ? send.get() : watch.restartAfter(send);
  }

  /** Makes the offers that are due. Transaction: none may be active. */
  void offer() {
    watches.asMap().values().forEach(Watch::offerIfDue);
  }

  private void warn(String queue, String consequence) {
    String text =
        "Requests with replies to %s do not say which id their sender waits for. %s. Set the property correlateBy to messageId or JMSMessageID, or choose by justonce.messages.correlate-by (messageId as in 1.0.0, both as in 1.1.0)"
            .formatted(Log.line(groupOf(queue)), consequence);
    if (warnings.asMap().putIfAbsent(text, true) == null) {
      LOG.warn(text);
    }
  }

  private static String groupOf(String queue) {
    return ReplyQueueName.looksTemporary(queue) ? "temporary queues" : queue;
  }

  /**
   * Whether the broker auto-creates queues. If so, browsing a deleted temporary queue would leave a
   * durable one behind.
   */
  private static boolean createsAnyQueue(Session session) {
    try {
      session.createQueue(Identifiers.next());
      return true;
    } catch (JMSException noSuchQueue) {
      return false;
    }
  }

  private final class Watch {
    private final String queue;

    /** The delay before the next offer; null while none is scheduled. */
    private Duration backoff;

    private long sinceNanos;

    Watch(String queue) {
      this.queue = queue;
    }

    synchronized <T> T restartAfter(Supplier<T> send) {
      T result = send.get();
      // A steady stream of replies must not put the offer off.
      if (!FIRST_BACKOFF.equals(backoff)) {
        scheduleOffer(FIRST_BACKOFF);
      }
      return result;
    }

    private void scheduleOffer(Duration next) {
      backoff = next;
      sinceNanos = System.nanoTime();
    }

    synchronized void offerIfDue() {
      if (backoff == null
          || System.nanoTime() - sinceNanos < backoff.toNanos()
          || deniedQueues.getIfPresent(groupOf(queue)) != null) {
        return;
      }
      Duration nextBackoff = backoff.multipliedBy(2);
      backoff = null;
      try {
        ConnectionFactory broker = InitialContext.doLookup(factory.orElseThrow());
        SendLimit.run(ReplyRelay.SEND_TIMEOUT, timer, () -> offerLast(broker, nextBackoff));
      } catch (JMSSecurityException e) {
        deniedQueues.put(groupOf(queue), true);
        warn(
            queue,
            "To offer an unread reply under the other id, the server lacks the permissions browse and consume there");
      } catch (JMSException | NamingException | RuntimeException e) {
        LOG.trace("Cannot offer an unread reply; its queue may have been deleted", e);
      }
    }

    private void offerLast(ConnectionFactory broker, Duration nextBackoff) throws JMSException {
      try (Connection connection = broker.createConnection()) {
        Session session = connection.createSession(true, Session.AUTO_ACKNOWLEDGE);
        if (!session.getTransacted()
            || (ReplyQueueName.looksTemporary(queue) && createsAnyQueue(session))) {
          return;
        }
        // A pooled session keeps an open transaction for its next user.
        session.rollback();
        try {
          connection.start();
          ReplyQueue replies = new ReplyQueue(session, session.createQueue(queue));
          // The consumer is looked for first: one without a selector has fetched its replies by the
          // time of the browse.
          boolean hasConsumer = replies.hasConsumer();
          List<Message> unread = replies.lastUnread();
          if (unread.isEmpty()) {
            return;
          }
          // A fresh reply is left to its sender, or to another node that is offering it.
          boolean fresh =
              System.currentTimeMillis() - unread.get(0).getJMSTimestamp()
                  < FIRST_BACKOFF.toMillis();
          scheduleOffer(nextBackoff);
          if (hasConsumer && (fresh || replies.offer(unread))) {
            scheduleOffer(FIRST_BACKOFF);
          }
        } catch (ReflectiveOperationException e) {
          LOG.trace("Cannot count the consumers of a reply queue, so nothing is offered", e);
        } finally {
          session.rollback();
        }
      }
    }
  }
}
