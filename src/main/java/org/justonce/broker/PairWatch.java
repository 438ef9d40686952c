package org.justonce.broker;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.justonce.application.job.JobSchedule;
import org.justonce.messaging.QueueReader;
import org.justonce.platform.Database;
import org.justonce.platform.Figures;
import org.justonce.platform.Log;

/** Follows the active broker of a pair, and watches whether both are active. */
@ApplicationScoped
public class PairWatch {

  private static final Log LOG = Log.of(PairWatch.class);
  private static final Duration INTERVAL = Duration.ofSeconds(1);
  private static final Duration SPLIT_INTERVAL = Duration.ofSeconds(3);
  private static final long LONGEST_RECEIVE_MS = 200;
  private static final int MESSAGES_OF_A_TURN = 500;

  @Inject @Any private Instance<QueueReader> readers;
  @Inject private BrokerTerms terms;
  @Inject private Database database;
  @Inject private Figures figures;

  @Inject
  @ConfigProperty(name = "justonce.broker.kind", defaultValue = "remote")
  private String kind;

  @Inject
  @ConfigProperty(name = "justonce.outbox.transacted-factory")
  private Optional<String> sendersFactory;

  private final List<BrokerProbe> probes = new ArrayList<>();
  private ActiveBroker active;
  private volatile SplitDetector detector;

  void schedule(@Observes JobSchedule jobs) {
    jobs.onStop(this::stop);
    try {
      Optional<ArtemisPair> pair =
          kind.equals("remote")
              ? ArtemisPair.behind(BrokerQuestions.ofApplication().broker())
              : Optional.empty();
      if (pair.isPresent()) {
        watch(jobs, pair.get());
      }
    } catch (ReflectiveOperationException | NamingException | RuntimeException e) {
      LOG.warn(
          "Cannot read the brokers of the resource adapter, so a pair would not be watched", e);
    }
    figures.show(
        "justonce_broker_split",
        "1 while both brokers of a pair are active.",
        () -> currentSplit().isPresent() ? 1 : 0);
  }

  private void watch(JobSchedule jobs, ArtemisPair pair)
      throws ReflectiveOperationException, NamingException {
    Map<String, BrokerProbe> ofDetector = new LinkedHashMap<>();
    pair.probes().forEach(broker -> ofDetector.put(broker.address(), broker));
    detector =
        new SplitDetector(
            List.copyOf(ofDetector.keySet()),
            address -> ofDetector.get(address).ask().isPresent(),
            terms,
            database::time);
    // with probes of its own: a failover must not wait for the database
    active =
        new ActiveBroker(
            sendersFactory.isPresent()
                ? pair.withAdapterOf(InitialContext.doLookup(sendersFactory.get()))
                : List.of(pair));
    probes.addAll(pair.probes());
    for (BrokerProbe broker : probes) {
      jobs.every(INTERVAL, "Watch of " + broker.address(), () -> active.look(broker));
      jobs.every(INTERVAL, "Reading " + broker.address(), () -> readDuringSplit(broker));
    }
    probes.addAll(ofDetector.values());
    jobs.every(SPLIT_INTERVAL, "Watch for a split of the brokers", detector::look);
  }

  /** Of all nodes, as of some seconds ago. It lasts until one broker has been gone for 30 s. */
  public Optional<BrokerSplit> split() {
    return currentSplit();
  }

  private Optional<BrokerSplit> currentSplit() {
    return Optional.ofNullable(detector).flatMap(SplitDetector::split);
  }

  /** Senders may use the broker that the listeners do not, and its data may be thrown away. */
  private void readDuringSplit(BrokerProbe broker) {
    if (currentSplit().isEmpty() || active.isUsed(broker)) {
      return;
    }
    try (Connection connection = broker.connect()) {
      Session session = connection.createSession(true, Session.SESSION_TRANSACTED);
      connection.start();
      for (QueueReader reader : readers) {
        read(reader, session);
      }
    } catch (JMSException e) {
      LOG.trace("This node cannot read the broker " + broker.address(), e);
    }
  }

  private static void read(QueueReader reader, Session session) throws JMSException {
    try (MessageConsumer consumer =
        session.createConsumer(session.createQueue(reader.queue().queue()))) {
      for (int i = 0; i < MESSAGES_OF_A_TURN && !Thread.currentThread().isInterrupted(); i++) {
        Message message = consumer.receive(LONGEST_RECEIVE_MS);
        if (message == null) {
          return;
        }
        PulledQueues.deliver(message, reader, session);
      }
    }
  }

  private void stop() {
    if (active != null) {
      active.release();
    }
    probes.forEach(BrokerProbe::close);
  }
}
