package org.justonce.reply;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.Resource;
import jakarta.ejb.ConcurrencyManagement;
import jakarta.ejb.ConcurrencyManagementType;
import jakarta.ejb.DependsOn;
import jakarta.ejb.EJB;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.enterprise.concurrent.ManagedScheduledExecutorService;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.TransactionPhase;
import jakarta.inject.Inject;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.Message;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.justonce.messaging.BrokerSession;
import org.justonce.messaging.ConsumedQueue;
import org.justonce.messaging.SendLimit;
import org.justonce.platform.Log;
import org.justonce.platform.PeriodicWork;
import org.justonce.platform.WakeUp;

/**
 * Sends answers to where they are waited for, on every node: soon after a commit, and each second
 * what other nodes have left. Each arrives at least once; what is sent again after a crash has the
 * same duplicate id.
 *
 * <p>An address that takes nothing, as the temporary queue of a sender that has gone, holds up no
 * other: it is tried again after pauses that grow up to five minutes, as long as the answer is
 * kept. The other nodes have their turn first, since each may have a broker of its own.
 */
@Singleton
@Startup
@DependsOn("PeriodicWork")
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionManagement(TransactionManagementType.BEAN)
public class ReplyRelay {

  private static final Log LOG = Log.of(ReplyRelay.class);
  private static final String BROKER = "java:comp/env/jms/justonce";
  private static final Duration INTERVAL = Duration.ofSeconds(1);
  private static final Duration CLAIM = Duration.ofSeconds(30);
  private static final int BATCH = 100;

  /** Its dead letters have a queue at every broker. */
  private static final ConsumedQueue ANY_QUEUE =
      new ConsumedQueue("payment-results", "justonce.payment-results");

  /** For an address that is full. */
  private static final Duration LONGEST_SEND = Duration.ofSeconds(5);

  private static final Duration SHORTEST_PAUSE = Duration.ofSeconds(1);
  private static final Duration LONGEST_PAUSE = Duration.ofMinutes(5);

  @EJB private PeriodicWork work;
  @Resource private ManagedScheduledExecutorService timer;
  @Inject private Replies replies;

  @Inject
  @ConfigProperty(name = "justonce.outbox.duplicate-id-property", defaultValue = "_AMQ_DUPL_ID")
  private String duplicateIdProperty;

  @Inject
  @ConfigProperty(name = "justonce.messages.dead-letter-queue", defaultValue = "DLQ")
  private String deadLetterQueue;

  private final WakeUp wakeUp = new WakeUp();
  private final LeftToOthers leftToOthers = new LeftToOthers();

  @PostConstruct
  void begin() {
    work.every(INTERVAL, "Answers to messages", this::relay, wakeUp);
  }

  /** For the container. */
  public void committed(@Observes(during = TransactionPhase.AFTER_SUCCESS) ReplyAppended reply) {
    wakeUp.now();
  }

  private void relay() {
    List<Reply> claimed;
    do {
      claimed = replies.claim(CLAIM, BATCH, leftToOthers.now());
      send(new ArrayDeque<>(claimed));
    } while (claimed.size() == BATCH && !Thread.currentThread().isInterrupted());
  }

  private void send(Deque<Reply> waiting) {
    List<Reply> sent = new ArrayList<>();
    try {
      while (!waiting.isEmpty()) {
        sendUntilOneFails(waiting, sent);
      }
    } finally {
      replies.markSent(sent);
      replies.postpone(waiting, SHORTEST_PAUSE);
    }
  }

  /**
   * Returns also when an address has taken nothing.
   *
   * @throws JMSRuntimeException when the broker does not answer: a connection of the pool alone
   *     would not tell
   */
  private void sendUntilOneFails(Deque<Reply> waiting, List<Reply> sent) {
    try (BrokerSession jms = BrokerSession.open(broker());
        MessageProducer producer = jms.session().createProducer(null)) {
      jms.session().createQueue(ANY_QUEUE.deadLetters(deadLetterQueue));
      for (Reply reply = waiting.poll(); reply != null; reply = waiting.poll()) {
        try {
          send(jms.session(), producer, reply);
          sent.add(reply);
        } catch (JMSException | RuntimeException e) {
          LOG.trace("No answer could be sent to " + reply.subject(), e);
          postpone(reply, waiting);
          return;
        }
      }
    } catch (JMSException e) {
      throw BrokerSession.unchecked(e);
    }
  }

  /** What waits for the same address would only cost time. */
  private void postpone(Reply failed, Deque<Reply> waiting) {
    List<Reply> same = new ArrayList<>(waiting);
    same.removeIf(reply -> !reply.to().destination().equals(failed.to().destination()));
    waiting.removeAll(same);
    same.add(failed);
    Duration pause = pause(failed);
    leftToOthers.add(failed.to().destination(), pause.multipliedBy(2).plus(INTERVAL));
    replies.postpone(same, pause);
  }

  private void send(Session jms, MessageProducer producer, Reply reply) throws JMSException {
    ReplyAddress to = reply.to();
    Destination destination =
        to.isTopic() ? jms.createTopic(to.destination()) : jms.createQueue(to.destination());
    Message message = jms.createTextMessage(reply.body());
    message.setJMSCorrelationID(to.correlationId());
    message.setIntProperty("status", reply.status());
    message.setStringProperty(duplicateIdProperty, reply.id() + "-" + reply.asked());
    BrokerSession.trace(message, reply.trace());
    SendLimit.run(LONGEST_SEND, timer, () -> producer.send(destination, message));
  }

  /** As long as it has been waited for already. */
  private static Duration pause(Reply reply) {
    Duration age = reply.age();
    if (age.compareTo(SHORTEST_PAUSE) < 0) {
      return SHORTEST_PAUSE;
    }
    return age.compareTo(LONGEST_PAUSE) > 0 ? LONGEST_PAUSE : Duration.ofSeconds(age.toSeconds());
  }

  private static ConnectionFactory broker() {
    try {
      return InitialContext.doLookup(BROKER);
    } catch (NamingException e) {
      throw new IllegalStateException("Answers need the JNDI resource " + BROKER, e);
    }
  }
}
