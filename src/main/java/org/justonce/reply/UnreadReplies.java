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
import java.lang.reflect.InvocationTargetException;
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
 * Resends unread JMS replies under another correlation id. A requester may wait for either of its
 * request's two ids, so while its queue has a consumer, an unread reply is {@linkplain
 * ReplyQueue#offer offered} (briefly resent) under the other id. Nothing is stored: after a failure
 * the requester repeats its request, as for any missing reply.
 */
@ApplicationScoped
class UnreadReplies {
  /** How long a reply may stay unread before the first offer. The backoff doubles. */
  static final Duration FIRST_BACKOFF = Duration.ofMillis(250);

  private static final Log LOG = Log.of(UnreadReplies.class);
  private static final int MAX_QUEUES = 1_000;

  private final Cache<String, QueueWatch> watches =
      cache().expireAfterAccess(ReplyQueue.MAX_REPLY_AGE).build();
  private final Cache<String, Boolean> loggedWarnings = cache().build();

  /** The broker logs each access that it denies, so denied queues are skipped for a while. */
  private final Cache<String, Boolean> deniedQueues =
      cache().expireAfterWrite(Duration.ofMinutes(10)).build();

  @Resource private ManagedScheduledExecutorService timer;

  @Inject
  @ConfigProperty(name = "justonce.outbox.transacted-factory")
  private Optional<String> factoryJndiName;

  private static Caffeine<Object, Object> cache() {
    return Caffeine.newBuilder().maximumSize(MAX_QUEUES).executor(Runnable::run);
  }

  /** Sends to one destination, between offers to keep the order, and watches for unread replies. */
  <T> T sendAndWatch(List<ReplyAddress> addresses, Supplier<T> send) {
    for (ReplyAddress to : addresses) {
      Correlation ids = to.correlation();
      if (ids.secondReplyId() != null) {
        warn(
            to.destination(),
            "Each gets two replies, so a sender that takes the next message misreads them");
      } else if (ids.fallbackId() != null) {
        String id = ids.id().equals(ids.messageId()) ? "messageId" : "JMSMessageID";
        warn(
            to.destination(),
            "Each gets one reply under its "
                + id
                + ", which a sender that waits for the other id may miss");
        if (factoryJndiName.isPresent() && !to.isTopic()) {
          watches.asMap().computeIfAbsent(to.destination(), QueueWatch::new);
        }
      }
    }
    QueueWatch watch = watches.getIfPresent(addresses.get(0).destination());
    return watch == null ? send.get() : watch.sendAndScheduleOffer(send);
  }

  /** Makes the offers that are due. Transaction: none may be active. */
  void resendUnderFallbackId() {
    watches.asMap().values().forEach(QueueWatch::offerIfDue);
  }

  private void warn(String queue, String consequence) {
    String text =
        "Requests with replies to %s do not say which id their sender waits for. %s. Set the property correlateBy to messageId or JMSMessageID, or choose by justonce.messages.correlate-by (messageId as in 1.0.0, both as in 1.1.0)"
            .formatted(Log.line(queueLabel(queue)), consequence);
    if (loggedWarnings.asMap().putIfAbsent(text, true) == null) {
      LOG.warn(text);
    }
  }

  private static String queueLabel(String queue) {
    return ReplyQueueName.looksTemporary(queue) ? "temporary queues" : queue;
  }

  /** With auto-creation, browsing a deleted temporary queue would leave a durable queue behind. */
  private static boolean autoCreatesQueues(Session session) {
    try {
      session.createQueue(Identifiers.next());
      return true;
    } catch (JMSException noSuchQueue) {
      return false;
    }
  }

  private final class QueueWatch {
    private final String queue;

    /** The delay before the next offer; null while none is scheduled. */
    private Duration backoff;

    private long sinceNanos;

    QueueWatch(String queue) {
      this.queue = queue;
    }

    synchronized <T> T sendAndScheduleOffer(Supplier<T> send) {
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
          || deniedQueues.getIfPresent(queueLabel(queue)) != null) {
        return;
      }
      Duration nextBackoff = backoff.multipliedBy(2);
      backoff = null;
      try {
        ConnectionFactory broker = InitialContext.doLookup(factoryJndiName.orElseThrow());
        SendLimit.run(ReplyRelay.SEND_TIMEOUT, timer, () -> offerUnread(broker, nextBackoff));
      } catch (JMSSecurityException e) {
        deniedQueues.put(queueLabel(queue), true);
        warn(
            queue,
            "To offer an unread reply under the other id, the server lacks the permissions browse and consume there");
      } catch (JMSException | NamingException | RuntimeException e) {
        LOG.trace("Cannot offer an unread reply; its queue may have been deleted", e);
      }
    }

    private void offerUnread(ConnectionFactory broker, Duration nextBackoff) throws JMSException {
      try (Connection connection = broker.createConnection()) {
        Session session = connection.createSession(true, Session.AUTO_ACKNOWLEDGE);
        if (!session.getTransacted()
            || (ReplyQueueName.looksTemporary(queue) && autoCreatesQueues(session))) {
          return;
        }
        // A pooled session keeps an open transaction for its next user.
        session.rollback();
        try {
          connection.start();
          ReplyQueue replies = new ReplyQueue(session, session.createQueue(queue));
          // Check for a consumer first, so that it has prefetched its replies before the browse.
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
          if (!(e instanceof InvocationTargetException)) {
            warn(
                queue,
                "This JMS provider does not show a queue's consumers, so no unread reply is offered under the other id");
          }
        } finally {
          session.rollback();
        }
      }
    }
  }
}
