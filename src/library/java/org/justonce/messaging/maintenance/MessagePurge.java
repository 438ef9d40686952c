package org.justonce.messaging.maintenance;

import jakarta.annotation.PostConstruct;
import jakarta.ejb.ConcurrencyManagement;
import jakarta.ejb.ConcurrencyManagementType;
import jakarta.ejb.DependsOn;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.justonce.background.MeasuredPurge;
import org.justonce.background.PeriodicWork;
import org.justonce.dialect.PurgeRule;

/**
 * Deletes what the message layer no longer needs, on every node: inbox rows of messages that nobody
 * delivers any more, events that were sent, and reasons of old failures. An event that was not sent
 * stays, however old it is.
 */
@ApplicationScoped
@Singleton
@Startup
@DependsOn("PeriodicWork")
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionManagement(TransactionManagementType.BEAN)
public class MessagePurge {

  private static final int BATCH = 1000;
  private static final Duration PAUSE = Duration.ofMillis(20);

  @Inject private PeriodicWork work;

  @Inject private MeasuredPurge purge;
  @Inject private MessageEntities entities;

  @Inject
  @ConfigProperty(name = "justonce.messages.inbox-retention", defaultValue = "P30D")
  private Duration inboxRetention;

  @Inject
  @ConfigProperty(name = "justonce.messages.failure-retention", defaultValue = "P90D")
  private Duration failureRetention;

  @Inject
  @ConfigProperty(name = "justonce.outbox.retention", defaultValue = "P7D")
  private Duration outboxRetention;

  @Inject
  @ConfigProperty(name = "justonce.messages.purge-interval", defaultValue = "PT10M")
  private Duration interval;

  /** Messages that took effect long ago. A message that is delivered after that is a new one. */
  public static PurgeRule oldMessages(Duration retention) {
    return new PurgeRule(
        "inbox", List.of("consumer", "message_id"), "received_at", retention, "1 = 1");
  }

  /** Failures of messages that have long been dead. */
  static PurgeRule oldFailures(Duration retention) {
    return new PurgeRule(
        "message_failure", List.of("consumer", "message_id"), "failed_at", retention, "1 = 1");
  }

  /** Events that were sent long ago. */
  static PurgeRule oldEvents(Duration retention) {
    return new PurgeRule("outbox", List.of("id"), "sent_at", retention, "sent_at IS NOT NULL");
  }

  @PostConstruct
  void begin() {
    require("justonce.messages.inbox-retention", inboxRetention);
    require("justonce.messages.failure-retention", failureRetention);
    require("justonce.outbox.retention", outboxRetention);
    if (interval.toMillis() < 1) {
      throw new IllegalArgumentException(
          "justonce.messages.purge-interval must be at least PT0.001S");
    }
    List<PurgeRule> rules =
        List.of(
            oldMessages(inboxRetention), oldFailures(failureRetention), oldEvents(outboxRetention));
    work.every(interval, "Purge of old messages", () -> purge(rules));
  }

  private void purge(List<PurgeRule> rules) {
    if (entities.areInUse()) {
      rules.forEach(rule -> purge.run(rule, BATCH, PAUSE));
    }
  }

  private static void require(String setting, Duration retention) {
    if (retention.toSeconds() < 1 || retention.toDays() > 3650) {
      throw new IllegalArgumentException(setting + " must be from PT1S to P3650D");
    }
  }
}
