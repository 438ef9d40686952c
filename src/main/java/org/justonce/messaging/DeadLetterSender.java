package org.justonce.messaging;

import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedScheduledExecutorService;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.jms.BytesMessage;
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
import org.justonce.platform.Identifiers;

/** Sends a dead letter as its sender has made it, without what the broker has noted on it. */
@ApplicationScoped
class DeadLetterSender {

  /** Properties that a broker has set or reads, none of the sender's own. */
  private static final List<String> PREFIXES_OF_BROKERS =
      List.of("JMS", "_AMQ", "__AMQ", "dlqDeliveryFailureCause", "originalExpiration");

  private static final int HIGHEST_PRIORITY = 9;

  /** An operator waits for it. */
  private static final Duration LONGEST_SEND = Duration.ofSeconds(10);

  @Resource private ManagedScheduledExecutorService timer;

  @Inject
  @ConfigProperty(name = "justonce.outbox.duplicate-id-property", defaultValue = "_AMQ_DUPL_ID")
  private String duplicateIdProperty;

  /**
   * Sends the message, without an expiry.
   *
   * <p>Transaction: that of the session.
   *
   * @throws jakarta.jms.ResourceAllocationRuntimeException when the broker had no room for it for
   *     10 seconds; the transaction must be rolled back
   */
  void send(Session jms, String queue, Message message) throws JMSException {
    prepare(message);
    try (MessageProducer producer = jms.createProducer(null)) {
      producer.setDeliveryMode(message.getJMSDeliveryMode());
      producer.setPriority(Math.min(message.getJMSPriority(), HIGHEST_PRIORITY));
      SendLimit.run(LONGEST_SEND, timer, () -> producer.send(jms.createQueue(queue), message));
    }
  }

  /**
   * Leaves what the sender has said, and makes sure that the message keeps its ids and encoding.
   */
  private void prepare(Message message) throws JMSException {
    Map<String, Object> kept = sendersProperties(message);
    String brokersId = message.getJMSMessageID();
    if (!kept.containsKey(MessageOrigin.AMQP_ID)) {
      kept.putIfAbsent(
          IdempotentReceiver.MESSAGE_ID,
          brokersId != null ? brokersId : "redriven-" + Identifiers.next());
    }
    if (message.getJMSReplyTo() != null) {
      kept.put(MessageOrigin.FIRST_ID, Objects.toString(MessageOrigin.nativeId(message), ""));
    }
    if (message instanceof BytesMessage) {
      DeclaredCharset.of(message)
          .ifPresent(charset -> kept.put(DeclaredCharset.PROPERTY, charset.name()));
    }
    message.clearProperties();
    for (Map.Entry<String, Object> property : kept.entrySet()) {
      message.setObjectProperty(property.getKey(), property.getValue());
    }
  }

  private Map<String, Object> sendersProperties(Message message) throws JMSException {
    Map<String, Object> properties = new TreeMap<>();
    for (Object each : Collections.list((Enumeration<?>) message.getPropertyNames())) {
      String property = (String) each;
      if (!property.isEmpty()
          && PREFIXES_OF_BROKERS.stream().noneMatch(property::startsWith)
          && !property.equals(duplicateIdProperty)) {
        properties.put(property, message.getObjectProperty(property));
      }
    }
    return properties;
  }
}
