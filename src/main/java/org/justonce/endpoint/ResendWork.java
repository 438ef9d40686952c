package org.justonce.endpoint;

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
import jakarta.inject.Inject;
import jakarta.jms.JMSException;
import jakarta.jms.MessageProducer;
import jakarta.jms.TextMessage;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.justonce.messaging.BrokerSession;
import org.justonce.messaging.EventTopic;
import org.justonce.messaging.SendLimit;
import org.justonce.messaging.WaitingEvent;
import org.justonce.messaging.WriteBarrier;
import org.justonce.platform.PeriodicWork;

/** Works off the resends, a page of each in turn, on every node. */
@Singleton
@Startup
@DependsOn("PeriodicWork")
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionManagement(TransactionManagementType.BEAN)
public class ResendWork {

  private static final Duration INTERVAL = Duration.ofSeconds(2);
  private static final String BROKER = "java:comp/env/jms/justonce";

  /** For a topic that is full. */
  private static final Duration LONGEST_SEND = Duration.ofSeconds(5);

  /** To connect, and for two writes. */
  private static final Duration LONGEST_BARRIER = LONGEST_SEND.multipliedBy(3);

  @EJB private PeriodicWork work;
  @Resource private ManagedScheduledExecutorService timer;
  @Inject private Resends resends;

  @Inject
  @ConfigProperty(name = "justonce.outbox.topic")
  private Optional<String> topic;

  @Inject
  @ConfigProperty(name = "justonce.outbox.duplicate-id-property", defaultValue = "_AMQ_DUPL_ID")
  private String duplicateIdProperty;

  @Inject
  @ConfigProperty(name = "justonce.outbox.transacted-factory")
  private Optional<String> transactedFactory;

  @PostConstruct
  void begin() {
    work.every(INTERVAL, "Resend of events", this::workOff);
  }

  /** A resend that fails keeps its claim, so the next run goes on with the others. */
  private void workOff() {
    while (!Thread.currentThread().isInterrupted()) {
      Resend resend = resends.claim().orElse(null);
      if (resend == null) {
        return;
      }
      PastEvents.Page page = resends.next(resend);
      if (resend.endpointId() == null) {
        resends.moveOn(resend, page.place(), publish(resend, page));
      } else {
        resends.putInLine(resend, page);
      }
    }
  }

  /**
   * Returns how many were sent. The duplicate id names the resend: the broker lets each event pass
   * once more, and drops it when a page is repeated after a crash. Any page may be such a repeat.
   */
  private int publish(Resend resend, PastEvents.Page page) {
    List<WaitingEvent> events =
        page.events().stream().filter(PastEvents.Past::isSent).map(PastEvents.Past::event).toList();
    if (events.isEmpty() || topic.isEmpty()) {
      return 0;
    }
    EventTopic to = new EventTopic(topic.get(), duplicateIdProperty);
    try (BrokerSession jms = BrokerSession.open(InitialContext.doLookup(BROKER));
        MessageProducer producer =
            jms.session().createProducer(jms.session().createTopic(to.name()))) {
      if (transactedFactory.isPresent()) {
        WriteBarrier barrier = WriteBarrier.on(transactedFactory.get(), to);
        SendLimit.run(LONGEST_BARRIER, timer, barrier::await);
      }
      for (WaitingEvent event : events) {
        TextMessage message = to.fill(jms.session().createTextMessage(), event);
        message.setStringProperty(duplicateIdProperty, event.id() + "-" + resend.id());
        SendLimit.run(LONGEST_SEND, timer, () -> producer.send(message));
      }
      return events.size();
    } catch (JMSException | NamingException e) {
      throw BrokerSession.unchecked(e);
    }
  }
}
