package org.justonce.messaging.deadletter;

import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedScheduledExecutorService;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.jms.BytesMessage;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.time.Duration;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.justonce.messaging.IdempotentReceiver;
import org.justonce.messaging.WaitingEvent;
import org.justonce.messaging.incoming.DeclaredCharset;
import org.justonce.messaging.incoming.MessageOrigin;
import org.justonce.messaging.incoming.ReceivedEvent;
import org.justonce.messaging.jms.SendLimit;
import org.justonce.platform.CommonProblem;
import org.justonce.platform.ProblemException;
import org.justonce.sql.Identifiers;

/** Resends a dead letter in its original form, without the properties that the broker added. */
@ApplicationScoped
class DeadLetterSender {

  private static final List<String> BROKER_PROPERTY_PREFIXES =
      List.of("JMS", "_AMQ", "__AMQ", "dlqDeliveryFailureCause", "originalExpiration");

  private static final int HIGHEST_PRIORITY = 9;

  /** The timeout is short because an operator is waiting for the result. */
  private static final Duration SEND_TIMEOUT = Duration.ofSeconds(10);

  @Resource private ManagedScheduledExecutorService timer;

  @Inject
  @ConfigProperty(name = "justonce.outbox.duplicate-id-property", defaultValue = "_AMQ_DUPL_ID")
  private String duplicateIdProperty;

  /** For the container. */
  DeadLetterSender() {}

  DeadLetterSender(ManagedScheduledExecutorService timer) {
    this.timer = timer;
  }

  /**
   * Sends the message, without an expiry. Transaction: the JMS session's.
   *
   * @throws jakarta.jms.ResourceAllocationRuntimeException when the broker stays full for 10
   *     seconds; the transaction must be rolled back
   * @throws ProblemException 413 when the resource adapter has dropped the message's body
   */
  void send(Session jms, Destination to, Message message) throws JMSException {
    if (IdempotentReceiver.isOversized(message)) {
      throw new ProblemException(
          CommonProblem.PAYLOAD_TOO_LARGE,
          "The message is too large to be read, so it cannot be sent again. Discard it.");
    }
    prepare(message);
    try (MessageProducer producer = jms.createProducer(null)) {
      producer.setDeliveryMode(message.getJMSDeliveryMode());
      producer.setPriority(Math.min(message.getJMSPriority(), HIGHEST_PRIORITY));
      SendLimit.run(SEND_TIMEOUT, timer, () -> producer.send(to, message));
    }
  }

  /**
   * Removes the broker's properties, and preserves the ids, the charset and the group of an
   * outbox's message.
   */
  private void prepare(Message message) throws JMSException {
    Map<String, Object> properties = applicationProperties(message);
    String jmsMessageId = message.getJMSMessageID();
    if (!properties.containsKey(MessageOrigin.AMQP_ID_PROPERTY)) {
      properties.putIfAbsent(
          IdempotentReceiver.MESSAGE_ID,
          jmsMessageId != null ? jmsMessageId : "redriven-" + Identifiers.next());
    }
    // The new send gets a new JMSMessageID, but the sender may select its reply by the first one.
    // An empty string says that it had none.
    if (message.getJMSReplyTo() != null) {
      properties.put(
          MessageOrigin.ORIGINAL_ID_PROPERTY,
          Objects.toString(MessageOrigin.nativeId(message), ""));
    }
    String group = message.getStringProperty(WaitingEvent.GROUP_PROPERTY);
    if (group != null && ReceivedEvent.isOrdered(message)) {
      properties.put(WaitingEvent.GROUP_PROPERTY, group);
    }
    if (message instanceof BytesMessage) {
      DeclaredCharset.of(message)
          .ifPresent(charset -> properties.put(DeclaredCharset.PROPERTY, charset.name()));
    }
    message.clearProperties();
    for (Map.Entry<String, Object> property : properties.entrySet()) {
      message.setObjectProperty(property.getKey(), property.getValue());
    }
  }

  private Map<String, Object> applicationProperties(Message message) throws JMSException {
    Map<String, Object> properties = new TreeMap<>();
    for (Object name : Collections.list((Enumeration<?>) message.getPropertyNames())) {
      String property = (String) name;
      if (!property.isEmpty()
          && BROKER_PROPERTY_PREFIXES.stream().noneMatch(property::startsWith)
          && !property.equals(duplicateIdProperty)) {
        properties.put(property, message.getObjectProperty(property));
      }
    }
    return properties;
  }
}
