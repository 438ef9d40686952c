package org.justonce.it.chaos;

import java.util.ArrayList;
import java.util.List;
import org.justonce.fixture.Rows;
import org.justonce.it.rig.BrokerWatch;
import org.justonce.it.rig.EventSubscription;
import org.justonce.it.rig.Metrics;
import org.justonce.it.rig.PaymentQueue;
import org.justonce.it.rig.ProviderServer;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TcpProxy;

/**
 * The running systems of a chaos test.
 *
 * @param nodes the application servers
 * @param backendFaults the faults that can be injected into the database, the broker and the
 *     payment provider
 * @param proxies TCP proxies for network faults; JMS senders reach the broker through the first
 * @param brokerUrl the broker's URL
 * @param rows access to the current primary database
 * @param subscription a JMS subscription to all order events
 * @param inDoubtQueries queries that list the database's unfinished transactions and lock waits
 */
record CampaignEnvironment(
    List<CampaignNode> nodes,
    List<CampaignSchedule.Named> backendFaults,
    List<TcpProxy> proxies,
    String brokerUrl,
    Rows rows,
    EventSubscription subscription,
    ProviderServer provider,
    List<String> inDoubtQueries) {

  /** The URL at which senders of payment results reach the broker. */
  String senderBrokerUrl() {
    return proxies.isEmpty() ? brokerUrl : "tcp://127.0.0.1:" + proxies.get(0).port();
  }

  /** Describes the unfinished work of the database, the broker and the servers. */
  List<String> unfinishedWork() {
    List<String> findings = new ArrayList<>();
    inDoubtQueries.forEach(query -> findings.addAll(rows.run(query)));
    int prepared = BrokerWatch.inDoubt(brokerUrl);
    if (prepared > 0) {
      findings.add(prepared + " prepared at the broker");
    }
    for (CampaignNode node : nodes) {
      Metrics metrics = Metrics.of(new Site(node.server(), rows));
      if (metrics.value("justonce_keys_running") > 0) {
        findings.add("keys that run on " + node.name());
      }
    }
    return findings;
  }

  /** The number of payment results in the queue. */
  long queuedMessages() {
    try (BrokerWatch watch = BrokerWatch.at(brokerUrl)) {
      return watch.messages(PaymentQueue.RESULTS);
    }
  }

  /** The ids of the payment results in the dead letter queue. */
  List<String> deadLetters() {
    try (PaymentQueue queue = PaymentQueue.at(brokerUrl)) {
      return queue.deadMessages();
    }
  }
}
