package org.justonce.demo;

import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import java.util.Properties;
import javax.naming.Context;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/** The JMS client with which the demo sends wholesale orders and bank payment results. */
final class Broker implements AutoCloseable {

  private final JMSContext jms;
  private final Queue replies;
  private final JMSConsumer consumer;

  Broker(Addresses addresses) {
    Properties jndi = new Properties();
    jndi.put(
        Context.INITIAL_CONTEXT_FACTORY,
        "org.apache.activemq.artemis.jndi.ActiveMQInitialContextFactory");
    jndi.put("connectionFactory.broker", addresses.brokerUrl());
    try {
      ConnectionFactory factory = (ConnectionFactory) new InitialContext(jndi).lookup("broker");
      jms = factory.createContext(addresses.brokerUser(), addresses.brokerPassword());
      replies = jms.createTemporaryQueue();
      consumer = jms.createConsumer(replies);
    } catch (NamingException | JMSRuntimeException e) {
      throw new DemoException(
          "It cannot log in to the broker at %s. If that is elsewhere, set JUSTONCE_BROKER_URL."
              .formatted(addresses.brokerUrl()),
          e);
    }
  }

  /** Sends an order, and waits for the reply. */
  Response placeOrder(String messageId, String body) {
    try {
      jms.createProducer()
          .setProperty("messageId", messageId)
          .setProperty("correlateBy", "messageId")
          .setJMSReplyTo(replies)
          .send(jms.createQueue("justonce.orders"), body);
      Message reply = consumer.receive(Wait.TIMEOUT.toMillis());
      if (reply == null) {
        throw new DemoException("An order by JMS got no reply.");
      }
      int status = reply.getIntProperty("status");
      if (status >= 300) {
        throw new DemoException("An order by JMS was rejected: " + reply.getBody(String.class));
      }
      return new Response(status, false, reply.getBody(String.class));
    } catch (JMSException | JMSRuntimeException e) {
      throw new DemoException("An order by JMS failed.", e);
    }
  }

  void reportPayment(String messageId, String body) {
    try {
      jms.createProducer()
          .setProperty("messageId", messageId)
          .send(jms.createQueue("justonce.payment-results"), body);
    } catch (JMSRuntimeException e) {
      throw new DemoException("A payment result could not be sent by JMS.", e);
    }
  }

  @Override
  public void close() {
    jms.close();
  }
}
