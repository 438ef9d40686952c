package org.justonce.it.messaging;

import static org.awaitility.Awaitility.await;

import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.apache.activemq.artemis.api.core.QueueConfiguration;
import org.apache.activemq.artemis.api.core.RoutingType;
import org.apache.activemq.artemis.api.core.management.ResourceNames;
import org.apache.activemq.artemis.api.jms.management.JMSManagementHelper;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.justonce.fixture.JsonText;
import org.justonce.it.rig.BrokerUsers;
import org.justonce.it.rig.ServerSetup;

/** A stand-alone broker as its administrator sees it. */
final class BrokerConsole {

  private static final String MANAGEMENT = "activemq.management";
  private static final long ANSWER_MS = 10_000;

  private final String url;
  private final Map<String, JsonObject> configured = new HashMap<>();

  /** Of the broker at the address. */
  BrokerConsole(String url) {
    this.url = url;
  }

  /** How many consumers each user has at the queue of payment results. */
  Map<String, Integer> consumers() {
    return ofConsumers("id", id -> 1);
  }

  /** How many messages the present consumers of each user have acknowledged. */
  Map<String, Integer> acknowledged() {
    return ofConsumers("messagesAcknowledged", Integer::parseInt);
  }

  /** How many messages the present consumers of each user hold. */
  Map<String, Integer> handedOut() {
    return ofConsumers("messagesInTransit", Integer::parseInt);
  }

  /**
   * How many sessions a user has. One ends when the broker has put back what its consumers held;
   * they themselves are gone before that.
   */
  long sessions(String user) {
    String all = "{\"field\":\"\",\"operation\":\"\",\"value\":\"\"}";
    return list("listSessions", all).stream()
        .filter(session -> session.getString("user").equals(user))
        .count();
  }

  /** Temporary queues that have held a message, and have no consumer. */
  long abandonedTemporaryQueues() {
    return list("listQueues", "{\"field\":\"\",\"operation\":\"\",\"value\":\"\"}").stream()
        .filter(
            queue ->
                text(queue, "temporary").equals("true")
                    && text(queue, "consumerCount").equals("0")
                    && !text(queue, "messagesAdded").equals("0"))
        .count();
  }

  private interface Number {
    int of(String value);
  }

  private Map<String, Integer> ofConsumers(String field, Number number) {
    String filter =
        "{\"field\":\"queue\",\"operation\":\"EQUALS\",\"value\":\"justonce.payment-results\","
            + "\"sortField\":\"id\",\"sortOrder\":\"asc\"}";
    return list("listConsumers", filter).stream()
        .collect(
            Collectors.groupingBy(
                consumer -> consumer.getString("user"),
                Collectors.summingInt(consumer -> number.of(text(consumer, field)))));
  }

  /** Artemis fails a list when one of its entries goes meanwhile. */
  private List<JsonObject> list(String operation, String filter) {
    return await(operation)
        .pollDelay(Duration.ZERO)
        .ignoreExceptionsMatching(e -> String.valueOf(e.getMessage()).endsWith(" is null"))
        .until(() -> listOnce(operation, filter), Objects::nonNull);
  }

  private List<JsonObject> listOnce(String operation, String filter) {
    String answer =
        ask(
            request ->
                JMSManagementHelper.putOperationInvocation(
                    request, ResourceNames.BROKER, operation, filter, 1, 1000));
    return JsonText.object(answer).getJsonArray("data").getValuesAs(JsonObject.class);
  }

  private static String text(JsonObject consumer, String field) {
    return consumer.get(field).toString().replace("\"", "");
  }

  /** How many messages are in the queue, those that consumers hold included. */
  long messages(String queue) {
    return attribute(queue, "messageCount");
  }

  /** How many of them wait for the time of their next delivery, and are not seen until then. */
  long delayed(String queue) {
    return attribute(queue, "scheduledCount");
  }

  private long attribute(String queue, String name) {
    return Long.parseLong(
        ask(
            request ->
                JMSManagementHelper.putAttribute(request, ResourceNames.QUEUE + queue, name)));
  }

  /** Lets the broker give a message of the queue up after two deliveries, without a delay. */
  void giveUpSoon(String queue) {
    change(queue, settings -> settings.add("maxDeliveryAttempts", 2).add("redeliveryDelay", 0));
  }

  /** Changes the settings of an address until {@link #giveUpAsConfigured}. */
  void change(String address, UnaryOperator<JsonObjectBuilder> change) {
    JsonObject before = configured.computeIfAbsent(address, this::settings);
    call(
        ResourceNames.BROKER,
        "addAddressSettings",
        address,
        change.apply(Json.createObjectBuilder(before)).build().toString());
  }

  /** Lets the broker.xml count again for the queue. */
  void giveUpAsConfigured(String queue) {
    call(ResourceNames.BROKER, "removeAddressSettings", queue);
    // Artemis silently keeps changed settings of a name that broker.xml has too
    if (configured.containsKey(queue)) {
      call(ResourceNames.BROKER, "addAddressSettings", queue, configured.remove(queue).toString());
    }
  }

  JsonObject settings(String address) {
    return JsonText.object(call(ResourceNames.BROKER, "getAddressSettingsAsJSON", address));
  }

  /** Calls a management operation. */
  String call(String resource, String operation, Object... arguments) {
    return ask(
        request ->
            JMSManagementHelper.putOperationInvocation(request, resource, operation, arguments));
  }

  /** With its messages and consumers. */
  void delete(String queue) {
    call(ResourceNames.BROKER, "destroyQueue", queue, true);
  }

  void create(String queue) {
    call(
        ResourceNames.BROKER,
        "createQueue",
        QueueConfiguration.of(queue)
            .setRoutingType(RoutingType.ANYCAST)
            .setAutoCreateAddress(true)
            .toJSON());
  }

  private interface Question {
    void write(Message request) throws Exception;
  }

  private String ask(Question question) {
    try (var factory = new ActiveMQConnectionFactory(url);
        JMSContext jms =
            factory.createContext(BrokerUsers.ADMINISTRATOR, ServerSetup.BROKER_PASSWORD)) {
      Queue answers = jms.createTemporaryQueue();
      Message request = jms.createMessage();
      request.setJMSReplyTo(answers);
      question.write(request);
      jms.createProducer().send(jms.createQueue(MANAGEMENT), request);
      Message answer = jms.createConsumer(answers).receive(ANSWER_MS);
      Object result = JMSManagementHelper.getResult(answer);
      if (!JMSManagementHelper.hasOperationSucceeded(answer)) {
        throw new IllegalStateException(String.valueOf(result));
      }
      return String.valueOf(result);
    } catch (JMSException e) {
      throw new IllegalStateException(e);
    } catch (RuntimeException e) {
      throw e;
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }
}
