package org.justonce.broker;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.justonce.broker.BrokerTerms.Term;
import org.justonce.platform.Log;

/**
 * Detects when both brokers of a pair are active (a split brain), and when one is gone. Only one
 * thread may run the checks.
 *
 * <p>There is a split if any node saw one broker while the other broker was responding to this
 * node. A failover, however fast, is never mistaken for a split.
 */
final class SplitDetector {

  /** A broker is gone when no node has seen it for this long, which exceeds two slow checks. */
  private static final Duration GONE_AFTER = Duration.ofSeconds(30);

  private static final Log LOG = Log.of(SplitDetector.class);

  private final List<String> addresses;
  private final Predicate<String> responds;
  private final BrokerTerms terms; // A term is a period in which one broker is active.
  private final InstantSource databaseClock;
  private final Set<String> respondingBrokers = new HashSet<>();

  /** The brokers that have stopped responding to this node, until another takes over. */
  private final Set<String> lostBrokers = new HashSet<>();

  private final Map<String, Instant> respondingSince = new HashMap<>();
  private Instant lastCheckAt = Instant.EPOCH;
  private volatile BrokerSplit splitBrain;

  /**
   * Creates a detector for the brokers at these addresses.
   *
   * @param responds pings a broker; true twice in a row only if the broker was active in between
   */
  SplitDetector(
      List<String> addresses,
      Predicate<String> responds,
      BrokerTerms terms,
      InstantSource databaseClock) {
    this.addresses = addresses;
    this.responds = responds;
    this.terms = terms;
    this.databaseClock = databaseClock;
  }

  Optional<BrokerSplit> splitBrain() {
    return Optional.ofNullable(splitBrain);
  }

  /** Pings the brokers and updates their terms (periods of activity). Transaction: none. */
  void check() {
    Instant now = databaseClock.instant().truncatedTo(ChronoUnit.MICROS);
    if (lastCheckAt.plus(GONE_AFTER).isBefore(now)) {
      // The database may have been down, so that no node could record its observations.
      respondingSince.clear();
    }
    lastCheckAt = now;
    respondingBrokers.forEach(address -> respondingSince.putIfAbsent(address, now));
    List<Term> openTerms =
        terms.findOpen().stream().filter(t -> addresses.contains(t.address())).toList();
    updateSplit(openTerms);
    addresses.forEach(this::ping);
    for (String address : respondingBrokers) {
      terms.recordSeen(address, now);
      openTerms.stream()
          .filter(other -> !other.address().equals(address))
          .forEach(other -> detectSplitOrEndTerm(address, other, now));
    }
  }

  private void ping(String address) {
    if (responds.test(address)) {
      respondingBrokers.add(address);
      lostBrokers.remove(address);
    } else if (respondingBrokers.remove(address)) {
      respondingSince.remove(address);
      lostBrokers.add(address);
    }
  }

  private void detectSplitOrEndTerm(String address, Term other, Instant now) {
    Instant since = respondingSince.getOrDefault(address, Instant.MAX);
    Instant goneCutoff = now.minus(GONE_AFTER);
    boolean isFailover = lostBrokers.remove(other.address()) && other.splitAt() == null;
    if (other.seenAt().isBefore(goneCutoff) && since.isBefore(goneCutoff)) {
      terms.end(other, address);
    } else if (!other.seenAt().isBefore(since)) {
      terms.recordSplit(address, other.address(), now);
    } else if (isFailover) {
      // End the term now. If that broker returns, it is the newer one, so few events are resent.
      terms.end(other, address);
    }
  }

  private void updateSplit(List<Term> openTerms) {
    List<Term> splitTerms = openTerms.stream().filter(term -> term.splitAt() != null).toList();
    BrokerSplit found =
        splitTerms.size() < 2
            ? null
            : new BrokerSplit(
                splitTerms.get(0).address(),
                splitTerms.get(1).address(),
                splitTerms.get(0).splitAt());
    if (found != null && splitBrain == null) {
      LOG.warn("Both brokers are active. " + found.advice());
    } else if (found == null && splitBrain != null) {
      LOG.info("Only one broker is active again");
    }
    splitBrain = found;
  }
}
