package org.justonce.it.archive;

import jakarta.annotation.Resource;
import jakarta.enterprise.context.RequestScoped;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.QueueBrowser;
import jakarta.json.Json;
import jakarta.json.JsonArray;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.Enumeration;
import java.util.Objects;
import java.util.UUID;

/** Messages of a test, where no client outside the server reaches the broker. */
@Path("/v1/test")
@RequestScoped
public class MessagesResource {

  private static final String EVENTS = "justonce.order-events";
  private static final long WAIT_MS = 500;
  private static final long PATIENCE_MS = 25_000;

  @Resource(name = "jms/justonce")
  private ConnectionFactory broker;

  /** Sends a text under an id. */
  @POST
  @Path("queues/{queue}")
  public void send(@PathParam("queue") String queue, JsonObject message) {
    try (JMSContext jms = broker.createContext()) {
      jms.createProducer()
          .setProperty("messageId", message.getString("messageId"))
          .send(jms.createQueue(queue), message.getString("text"));
    }
  }

  /**
   * Sends a request under an id, and returns the status and text of the reply that matches it.
   *
   * @param by JMSMessageID, messageId, text or bytes
   * @param replies the name of a queue; null for a temporary one
   */
  @POST
  @Path("requests/{queue}")
  public JsonObject ask(
      @PathParam("queue") String queue,
      @QueryParam("by") String by,
      @QueryParam("replies") String replies,
      JsonObject message)
      throws JMSException {
    try (JMSContext jms = broker.createContext()) {
      Message request = jms.createTextMessage(message.getString("text"));
      request.setStringProperty("messageId", message.getString("messageId"));
      request.setJMSReplyTo(
          replies == null ? jms.createTemporaryQueue() : jms.createQueue(replies));
      if (by.equals("text")) {
        request.setJMSCorrelationID(UUID.randomUUID().toString());
      } else if (by.equals("messageId")) {
        request.setStringProperty("correlateBy", by);
      } else if (by.equals("bytes")) {
        request.setJMSCorrelationIDAsBytes(
            ByteBuffer.allocate(10).putShort((short) 0xff).putLong(System.nanoTime()).array());
      }
      jms.createProducer().send(jms.createQueue(queue), request);
      String id =
          switch (by) {
            case "JMSMessageID" -> request.getJMSMessageID();
            case "messageId" -> message.getString("messageId");
            default -> request.getJMSCorrelationID();
          };
      try (JMSConsumer consumer =
          jms.createConsumer(request.getJMSReplyTo(), "JMSCorrelationID = '" + id + "'")) {
        Message reply = Objects.requireNonNull(consumer.receive(PATIENCE_MS), "no reply");
        return Json.createObjectBuilder()
            .add("status", reply.getIntProperty("status"))
            .add("text", reply.getBody(String.class))
            .build();
      }
    }
  }

  /** The properties of the messages in a queue. */
  @GET
  @Path("queues/{queue}")
  public JsonArray look(@PathParam("queue") String queue) throws JMSException {
    try (JMSContext jms = broker.createContext();
        QueueBrowser browser = jms.createBrowser(jms.createQueue(queue))) {
      JsonArrayBuilder messages = Json.createArrayBuilder();
      for (Object message : Collections.list((Enumeration<?>) browser.getEnumeration())) {
        messages.add(properties((Message) message));
      }
      return messages.build();
    }
  }

  private static JsonObjectBuilder properties(Message message) throws JMSException {
    JsonObjectBuilder properties = Json.createObjectBuilder();
    for (Object name : Collections.list((Enumeration<?>) message.getPropertyNames())) {
      properties.add((String) name, String.valueOf(message.getObjectProperty((String) name)));
    }
    return properties;
  }

  /** Subscribes durably to the events. */
  @POST
  @Path("subscriptions/{name}")
  public void subscribe(@PathParam("name") String name) {
    try (JMSContext jms = broker.createContext();
        JMSConsumer consumer = jms.createSharedDurableConsumer(jms.createTopic(EVENTS), name)) {
      consumer.receiveNoWait();
    }
  }

  /** Takes what waits for the subscription. */
  @GET
  @Path("subscriptions/{name}")
  public JsonArray take(@PathParam("name") String name) throws JMSException {
    try (JMSContext jms = broker.createContext();
        JMSConsumer consumer = jms.createSharedDurableConsumer(jms.createTopic(EVENTS), name)) {
      JsonArrayBuilder texts = Json.createArrayBuilder();
      for (Message event = consumer.receive(WAIT_MS);
          event != null;
          event = consumer.receive(WAIT_MS)) {
        texts.add(event.getBody(String.class));
      }
      return texts.build();
    }
  }
}
