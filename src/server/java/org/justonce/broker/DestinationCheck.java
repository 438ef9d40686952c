package org.justonce.broker;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.activemq.artemis.api.core.ActiveMQException;
import org.apache.activemq.artemis.api.core.ActiveMQQueueMaxConsumerLimitReached;
import org.apache.activemq.artemis.api.core.ActiveMQSecurityException;
import org.apache.activemq.artemis.api.core.QueueConfiguration;
import org.apache.activemq.artemis.api.core.RoutingType;
import org.apache.activemq.artemis.api.core.SimpleString;
import org.apache.activemq.artemis.api.core.client.ClientSession;
import org.justonce.messaging.ConsumedQueue;
import org.justonce.messaging.jms.Destinations;
import org.justonce.setting.CheckReport;
import org.justonce.setting.CheckSettings;
import org.justonce.setting.Setting;

/**
 * Checks the queues and the topic through Artemis' core API, because JMS would auto-create them.
 * The permission {@code send} cannot be tested without sending.
 *
 * @param session is never started and has no consumer window, so the broker delivers nothing to it
 */
record DestinationCheck(ClientSession session, CheckReport report) {

  private static final String REMEDY =
      "Create it as in examples/broker.xml, or correct JUSTONCE_MESSAGES_PREFIX or the name's setting";

  private static final int NO_BUCKETS = -1;

  void run(CheckSettings settings) {
    if (!report.requireValid("queues", "MESSAGES_(PREFIX|\\w+_QUEUE)|OUTBOX_TOPIC")) {
      return;
    }
    Destinations names = new Destinations(settings::find);
    List<ConsumedQueue> inputs = ArtemisBroker.CONSUMERS.stream().map(names::queue).toList();
    Stream<String> queues =
        Stream.concat(
            inputs.stream().map(ConsumedQueue::queue), inputs.stream().map(names::deadLetters));
    try {
      for (String queue : queues.distinct().toList()) {
        checkQueue(queue);
      }
      checkTopic(
          names
              .topic()
              .orElse(
                  settings.find(Setting.MESSAGES_PREFIX.key()).orElse("")
                      + Setting.OUTBOX_TOPIC.defaultValue()));
    } catch (ActiveMQException e) {
      report.fail("queues", e.getMessage() + ". See the broker's log");
    }
  }

  private void checkQueue(String name) throws ActiveMQException {
    String subject = "queue " + name;
    ClientSession.QueueQuery queue = session.queueQuery(SimpleString.of(name));
    if (!queue.isExists()) {
      report.fail(subject, "it does not exist. " + REMEDY);
      return;
    }
    // On such a queue, a consumer that comes and goes would delete or regroup something.
    boolean reactsToConsumers =
        queue.isPurgeOnNoConsumers()
            || Boolean.TRUE.equals(queue.isAutoDelete())
            || Boolean.TRUE.equals(queue.isGroupRebalance());
    List<String> tested = reactsToConsumers ? List.of("browse") : List.of("consume", "browse");
    List<String> denied = new ArrayList<>();
    for (String permission : tested) {
      try {
        session.createConsumer(name, "1 = 0", permission.equals("browse")).close();
      } catch (ActiveMQSecurityException e) {
        denied.add(permission);
      } catch (ActiveMQQueueMaxConsumerLimitReached e) {
        // Running nodes have taken all places. The broker tests that after the permission.
      }
    }
    if (!denied.isEmpty()) {
      report.fail(
          subject,
          "the user may not %s. Give its role that permission in broker.xml"
              .formatted(String.join(" or ", denied)));
    } else if (reactsToConsumers
        || !queue.isDurable()
        || queue.getRoutingType() != RoutingType.ANYCAST) {
      report.warn(
          subject,
          "it should be durable and anycast, without auto-delete, purge-on-no-consumers and group-rebalance. Define it as in examples/broker.xml");
    } else {
      report.ok(subject, "the user may consume and browse; messages: " + queue.getMessageCount());
    }
  }

  private void checkTopic(String name) throws ActiveMQException {
    ClientSession.AddressQuery topic = session.addressQuery(SimpleString.of(name));
    if (!topic.isExists() || !topic.isSupportsMulticast()) {
      report.fail("topic " + name, "there is no multicast address of this name. " + REMEDY);
      return;
    }
    report.ok("topic " + name, "subscriptions: " + topic.getQueueNames().size());
    for (SimpleString subscription : topic.getQueueNames()) {
      checkSubscription(session.queueQuery(subscription));
    }
  }

  private void checkSubscription(ClientSession.QueueQuery queue) {
    if (Objects.equals(queue.getGroupBuckets(), NO_BUCKETS)
        && !Boolean.TRUE.equals(queue.isExclusive())) {
      // An update that does not repeat the filter would remove the subscription's selector.
      String update =
          QueueConfiguration.of(queue.getName())
              .setGroupBuckets(ArtemisBroker.GROUP_BUCKETS)
              .setFilterString(queue.getFilterString())
              .toJSON();
      report.warn(
          "subscription " + queue.getName(),
          "the broker keeps each order's id in memory for it. In the broker's console, call updateQueue with "
              + update);
    }
  }
}
