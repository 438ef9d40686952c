package org.justonce.reply;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Function;
import org.justonce.log.CallContext;
import org.justonce.messaging.jms.OutgoingMessage;
import org.justonce.messaging.jms.TransactedSender;
import org.justonce.platform.Log;
import org.justonce.platform.Problem;
import org.justonce.sql.Identifiers;
import org.justonce.text.Sha256;

/**
 * Sends JMS replies immediately when they cannot be stored: the reply table holds only one reply
 * and one address per message id. A reply gets one attempt per delivery of its request.
 */
final class DirectReplies {
  private static final Log LOG = Log.of(DirectReplies.class);
  private static final String NO_CONTEXT_PATH = "";
  private static final int MAX_CACHED_REJECTIONS = 10_000;

  private final ScheduledExecutorService timer;

  /** Hashes of the rejections that this node has sent, so that redeliveries do not repeat them. */
  private final Cache<String, Boolean> rejections =
      Caffeine.newBuilder().maximumSize(MAX_CACHED_REJECTIONS).executor(Runnable::run).build();

  DirectReplies(ScheduledExecutorService timer) {
    this.timer = timer;
  }

  static String json(Problem problem) {
    return new String(problem.toBytes(NO_CONTEXT_PATH), StandardCharsets.UTF_8);
  }

  /** Sends a rejection. Returns whether it was sent, now or for an earlier delivery. */
  boolean reject(Message request, ReplyAddress to, Problem problem) {
    String hash = Sha256.hex(to + problem.detail());
    if (isRedelivered(request) && rejections.getIfPresent(hash) != null) {
      return true;
    }
    rejections.invalidate(hash);
    boolean isSent =
        send(
            to.message(
                Identifiers.next(),
                problem.status(),
                json(problem),
                CallContext.current().trace()));
    if (isSent) {
      rejections.put(hash, true);
    }
    return isSent;
  }

  private static boolean isRedelivered(Message request) {
    try {
      return request.getJMSRedelivered();
    } catch (JMSException e) {
      return false;
    }
  }

  /** Returns whether the broker has stored the reply. */
  boolean send(OutgoingMessage reply) {
    try {
      return !TransactedSender.configured()
          .sendWithin(ReplyRelay.SEND_TIMEOUT, timer, List.of(reply), Function.identity())
          .sent()
          .isEmpty();
    } catch (RuntimeException e) {
      LOG.trace("Cannot send a reply", e);
      return false;
    }
  }
}
