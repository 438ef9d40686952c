package org.justonce.messaging;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.ejb.ConcurrencyManagement;
import jakarta.ejb.ConcurrencyManagementType;
import jakarta.ejb.DependsOn;
import jakarta.ejb.EJB;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.jms.ConnectionFactory;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.justonce.platform.Database;
import org.justonce.platform.Figures;
import org.justonce.platform.Identifiers;
import org.justonce.platform.Pace;
import org.justonce.platform.PeriodicWork;
import org.justonce.platform.StoredInstant;

/**
 * Sends what waits in the outbox to its topic, on every node: soon after a commit on this node, and
 * at each interval what other nodes have left. Without a topic it does nothing.
 *
 * <p>On the wire each event arrives at least once and those of one stream in their order. What is
 * sent again, because a relay was killed or paused between sending and marking, has the same
 * duplicate id, by which the broker drops it within the size of its id cache.
 */
@Singleton
@Startup
@DependsOn("PeriodicWork")
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionManagement(TransactionManagementType.BEAN)
public class OutboxRelay {

  private static final String BROKER = "java:comp/env/jms/justonce";

  @EJB private PeriodicWork work;

  @Resource private ManagedThreadFactory containersThreads;

  @Inject private RelayWakeUp wakeUp;
  @Inject private OutboxClaims claims;
  @Inject private FreshEvents fresh;
  @Inject private Database database;
  @Inject private Pace pace;
  @Inject private Figures figures;
  @Inject private Instance<LocalBroker> localBroker;

  @Inject
  @ConfigProperty(name = "justonce.outbox.topic")
  private Optional<String> topic;

  @Inject
  @ConfigProperty(name = "justonce.outbox.duplicate-id-property", defaultValue = "_AMQ_DUPL_ID")
  private String duplicateIdProperty;

  @Inject
  @ConfigProperty(name = "justonce.outbox.poll-interval", defaultValue = "PT1S")
  private Duration interval;

  @Inject
  @ConfigProperty(name = "justonce.outbox.claim", defaultValue = "PT10S")
  private Duration claim;

  @Inject
  @ConfigProperty(name = "justonce.outbox.batch", defaultValue = "200")
  private int batch;

  @Inject
  @ConfigProperty(name = "justonce.outbox.senders", defaultValue = "12")
  private int senders;

  @Inject
  @ConfigProperty(name = "justonce.outbox.async-factory")
  private Optional<String> asyncFactory;

  @Inject
  @ConfigProperty(name = "justonce.outbox.transacted-factory")
  private Optional<String> transactedFactory;

  private ExecutorService threads;
  private volatile Relay relay;

  @PostConstruct
  void begin() {
    if (topic.isEmpty()) {
      return;
    }
    if (interval.toMillis() < 1 || claim.toSeconds() < 1 || batch < 1 || senders < 1) {
      throw new IllegalArgumentException(
          "justonce.outbox.poll-interval must be at least PT0.001S, .claim at least PT1S, .batch"
              + " and .senders at least 1");
    }
    if (asyncFactory.filter(BROKER::endsWith).isPresent()) {
      throw new IllegalArgumentException(
          "justonce.outbox.async-factory must name a factory of its own, whose sends the broker"
              + " confirms; not "
              + asyncFactory.get());
    }
    figures.show(
        "justonce_outbox_behind_seconds",
        "For how long events have come faster than this node sends them; 0 if they do not.",
        () -> pace.behind().toMillis() / 1000.0);
    threads = Executors.newFixedThreadPool(senders, containersThreads);
    work.every(interval, "Event relay", this::relay, wakeUp.wakeUp());
  }

  @PreDestroy
  void end() {
    if (threads != null) {
      threads.shutdownNow();
    }
  }

  /**
   * Whether the broker could be reached at the last look, some seconds ago; empty when nothing is
   * relayed.
   */
  public Optional<Boolean> reachesBroker() {
    return topic.map(any -> relay != null && relay.reachesBroker());
  }

  private void relay() {
    if (relay == null) {
      EventTopic to = new EventTopic(topic.orElseThrow(), duplicateIdProperty);
      Optional<EventBurst> burst = asyncFactory.map(name -> new EventBurst(wires(name, to)));
      Runnable barrier = transactedFactory.map(name -> Broker.barrier(name, to)).orElse(() -> {});
      RepeatGuard repeats = new RepeatGuard(barrier, StoredInstant::now);
      EventSender sender =
          new EventSender(Broker.named(BROKER), to, burst, repeats, senders, threads);
      relay = new Relay(Identifiers.next(), claims, fresh, database, sender, claim, batch, pace);
    }
    if (wakeUp.takeRetried()) {
      relay.lookFromTheFirst();
    }
    try {
      relay.run();
      wakeUp.gathering().await(relay.gathering());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private Supplier<EventWire> wires(String factory, EventTopic to) {
    Optional<EventWire> local =
        localBroker.isResolvable() ? localBroker.get().wireTo(to) : Optional.empty();
    return local.isPresent() ? local::orElseThrow : Broker.wires(factory, to);
  }

  /** A class of its own, so that the bean loads on a server without Jakarta Messaging. */
  private static final class Broker {

    static Supplier<EventWire> wires(String factory, EventTopic to) {
      ConnectionFactory broker = NamedFactory.of("justonce.outbox.async-factory", factory);
      return () -> new JmsWire(broker, to);
    }

    static Runnable barrier(String factory, EventTopic to) {
      return WriteBarrier.on(factory, to)::await;
    }

    static ConnectionFactory named(String name) {
      try {
        return InitialContext.doLookup(name);
      } catch (NamingException e) {
        throw new IllegalStateException("The event relay needs the JNDI resource " + name, e);
      }
    }
  }
}
