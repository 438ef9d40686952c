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
import org.justonce.metrics.Figures;
import org.justonce.node.job.JobSchedule;
import org.justonce.platform.Database;
import org.justonce.platform.Log;
import org.justonce.reply.QueueReader;

/** Follows the active broker of a primary/backup pair, and detects a split brain (both active). */
@ApplicationScoped
public class PairWatch {

  private static final Log LOG = Log.of(PairWatch.class);
  private static final Duration INTERVAL = Duration.ofSeconds(1);
  private static final Duration SPLIT_BRAIN_INTERVAL = Duration.ofSeconds(3);
  private static final long RECEIVE_TIMEOUT_MS = 200;
  private static final int MAX_MESSAGES_PER_RUN = 500;

  @Inject @Any private Instance<QueueReader> readers;
  @Inject private BrokerTerms activePeriods;
  @Inject private Database database;
  @Inject private Figures gauges;

  @Inject
  @ConfigProperty(name = "justonce.broker.kind", defaultValue = "remote")
  private String brokerKind;

  @Inject
  @ConfigProperty(name = "justonce.outbox.transacted-factory")
  private Optional<String> outboxFactoryName;

  private final List<BrokerProbe> probes = new ArrayList<>();
  private ActiveBroker activeBroker;
  private volatile SplitDetector detector;

  void schedule(@Observes JobSchedule jobs) {
    jobs.onStop(this::stop);
    try {
      Optional<ArtemisPair> pair =
          brokerKind.equals("remote")
              ? ArtemisPair.of(BrokerQueries.ofApplication().factory())
              : Optional.empty();
      if (pair.isPresent()) {
        watch(jobs, pair.get());
      }
    } catch (ReflectiveOperationException | NamingException | RuntimeException e) {
      LOG.warn(
          "Cannot read the brokers of the resource adapter, so a pair would not be watched", e);
    }
    gauges.show(
        "justonce_broker_split",
        "1 while both brokers of a pair are active.",
        () -> splitBrain().isPresent() ? 1 : 0);
  }

  private void watch(JobSchedule jobs, ArtemisPair pair)
      throws ReflectiveOperationException, NamingException {
    Map<String, BrokerProbe> detectorProbes = new LinkedHashMap<>();
    pair.probes().forEach(broker -> detectorProbes.put(broker.address(), broker));
    detector =
        new SplitDetector(
            List.copyOf(detectorProbes.keySet()),
            address -> detectorProbes.get(address).ping().isPresent(),
            activePeriods,
            database::time);
    // Failover has its own probes, because the detector's probes wait for the database.
    activeBroker =
        new ActiveBroker(
            outboxFactoryName.isPresent()
                ? pair.withAdapterOf(InitialContext.doLookup(outboxFactoryName.get()))
                : List.of(pair));
    probes.addAll(pair.probes());
    for (BrokerProbe broker : probes) {
      jobs.every(INTERVAL, "Watch of " + broker.address(), () -> activeBroker.check(broker));
      jobs.every(INTERVAL, "Reading " + broker.address(), () -> readDuringSplit(broker));
    }
    probes.addAll(detectorProbes.values());
    jobs.every(SPLIT_BRAIN_INTERVAL, "Watch for a split of the brokers", detector::check);
  }

  /** The split that any node has detected. It lasts until one broker has been gone for 30 s. */
  public Optional<BrokerSplit> splitBrain() {
    return Optional.ofNullable(detector).flatMap(SplitDetector::splitBrain);
  }

  /** Consumes from the second active broker, whose messages may be wiped after the split. */
  private void readDuringSplit(BrokerProbe broker) {
    if (splitBrain().isEmpty() || activeBroker.isCurrent(broker)) {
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
      for (int i = 0; i < MAX_MESSAGES_PER_RUN && !Thread.currentThread().isInterrupted(); i++) {
        Message message = consumer.receive(RECEIVE_TIMEOUT_MS);
        if (message == null) {
          return;
        }
        QueuePoller.deliver(message, reader, session);
      }
    }
  }

  private void stop() {
    if (activeBroker != null) {
      activeBroker.release();
    }
    probes.forEach(BrokerProbe::close);
  }
}
