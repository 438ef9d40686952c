package org.justonce.it.chaos;

import java.util.ArrayList;
import java.util.List;
import org.justonce.it.rig.BrokerWatch;
import org.justonce.it.rig.EventSubscription;
import org.justonce.it.rig.Metrics;
import org.justonce.it.rig.PaymentQueue;
import org.justonce.it.rig.ProviderServer;
import org.justonce.it.rig.Rows;
import org.justonce.it.rig.Site;
import org.justonce.it.rig.TcpProxy;

/**
 * What a form of the campaign consists of.
 *
 * @param nodes its servers
 * @param parts what can befall all that the servers lean on
 * @param ways that can break beside those to and from the servers; senders of payment results take
 *     the first
 * @param broker its URL
 * @param rows of the database, wherever that is at the moment
 * @param subscription to all events
 * @param provider that opens payments
 * @param unfinished queries for what the database has begun and not ended
 */
record CampaignGrounds(
    List<CampaignNode> nodes,
    List<CampaignSchedule.Named> parts,
    List<TcpProxy> ways,
    String broker,
    Rows rows,
    EventSubscription subscription,
    ProviderServer provider,
    List<String> unfinished) {

  /** Where senders of payment results reach the broker. */
  String letters() {
    return ways.isEmpty() ? broker : "tcp://127.0.0.1:" + ways.get(0).port();
  }

  /** What the database, the broker and the servers have begun and not ended. */
  List<String> inDoubt() {
    List<String> open = new ArrayList<>();
    unfinished.forEach(query -> open.addAll(rows.run(query)));
    int prepared = BrokerWatch.inDoubt(broker);
    if (prepared > 0) {
      open.add(prepared + " prepared at the broker");
    }
    for (CampaignNode node : nodes) {
      Metrics metrics = Metrics.of(new Site(node.server(), rows));
      if (metrics.value("justonce_keys_running") > 0) {
        open.add("keys that run on " + node.name());
      }
    }
    return open;
  }

  /** How many payment results wait. */
  long waitingLetters() {
    try (BrokerWatch watch = BrokerWatch.at(broker)) {
      return watch.messages(PaymentQueue.RESULTS);
    }
  }

  /** The ids of the payment results that were given up. */
  List<String> deadLetters() {
    try (PaymentQueue queue = PaymentQueue.at(broker)) {
      return queue.deadMessages();
    }
  }
}
