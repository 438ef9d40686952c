package org.justonce.messaging.maintenance;

import jakarta.annotation.PostConstruct;
import jakarta.ejb.DependsOn;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import org.justonce.background.PeriodicWork;
import org.justonce.background.SparingLook;
import org.justonce.metrics.Figures;

/**
 * Shows what waits and what has failed in the message layer, of all nodes, as of some seconds ago.
 */
@ApplicationScoped
@Singleton
@Startup
@DependsOn("PeriodicWork")
@TransactionManagement(TransactionManagementType.BEAN)
public class MessageFigures {

  private static final Duration INTERVAL = Duration.ofSeconds(10);

  @Inject private PeriodicWork work;

  @Inject private Figures figures;
  @Inject private MessageCounts counts;
  @Inject private MessageEntities entities;

  private final SparingLook look = new SparingLook();
  private volatile MessageCounts.Counted last = MessageCounts.Counted.UNKNOWN;

  @PostConstruct
  void show() {
    figures.show(
        "justonce_outbox_waiting",
        "Events waiting to be sent, without parked ones.",
        () -> last.waitingEvents());
    figures.show(
        "justonce_outbox_parked",
        "Parked events, and the events that wait behind them.",
        () -> last.parkedEvents());
    figures.show(
        "justonce_outbox_oldest_waiting_seconds",
        "Age of the oldest waiting event in seconds; 0 if none is waiting.",
        () -> last.oldestWaitingSeconds());
    figures.show(
        "justonce_message_failures",
        "Messages and callbacks that failed and have not succeeded since.",
        () -> last.failures());
    work.every(INTERVAL, "Count of waiting events and failed messages", this::count);
  }

  private void count() {
    MessageCounts.Counted before = last;
    last = MessageCounts.Counted.UNKNOWN;
    if (entities.areInUse()) {
      last = look.look(counts::count).orElse(before);
    }
  }
}
