package org.justonce.messaging.outbox;

import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.eclipse.microprofile.config.ConfigProvider;
import org.justonce.messaging.jms.Destinations;
import org.justonce.platform.Log;
import org.justonce.text.Sha256;

/**
 * Marks and recognizes this application's events when several applications share the outbox.
 *
 * <p>An event is appended with a reservation in {@code claimed_by}: {@code @}, a hash of the topic
 * and a hash of the application's name. The event belongs to an application that matches either
 * hash, so the topic or the WAR can be renamed while events wait. The relay (the sending thread)
 * claims an event by appending its token.
 */
@ApplicationScoped
public class EventOwner {
  /** An explicit owner name, for applications that share a topic or an application name. */
  static final String SETTING = "justonce.outbox.owner";

  private static final int HASH_LENGTH = 8;
  private static final int RESERVATION_LENGTH = 1 + 2 * HASH_LENGTH;
  private static final int TOKEN_LENGTH = 36 - RESERVATION_LENGTH;

  /** The SQL assignment that ends a claim, and keeps the reservation. */
  public static final String UNCLAIM =
      "claimed_by = CASE WHEN claimed_by LIKE '@%' THEN SUBSTR(claimed_by, 1, "
          + RESERVATION_LENGTH
          + ") END";

  /** The SQL condition that no relay has put its token on the row. */
  public static final String IS_UNCLAIMED =
      "(claimed_by IS NULL OR claimed_by LIKE '@" + "_".repeat(2 * HASH_LENGTH) + "')";

  private static final Log LOG = Log.of(EventOwner.class);

  private final AtomicBoolean hasWarned = new AtomicBoolean();

  /** The LIKE patterns of this application's reservations. */
  private final List<String> patterns = new ArrayList<>();

  private String reservation;

  /** For the container, which then calls {@link #configure}. */
  public EventOwner() {}

  EventOwner(Optional<String> topic, Optional<String> name, Optional<String> ownerName) {
    identify(topic, name, ownerName);
  }

  @PostConstruct
  void configure() {
    identify(
        Destinations.configured().topic(),
        applicationName(),
        ConfigProvider.getConfig().getOptionalValue(SETTING, String.class));
  }

  private static Optional<String> applicationName() {
    try {
      return Optional.ofNullable(InitialContext.<String>doLookup("java:app/AppName"));
    } catch (NamingException e) {
      LOG.trace("The application has no name, so its topic alone identifies it", e);
      return Optional.empty();
    }
  }

  private void identify(Optional<String> topic, Optional<String> name, Optional<String> ownerName) {
    if (topic.isPresent()) {
      String topicHash = hash("topic " + topic.get());
      String nameHash = name.map(it -> hash("name " + it)).orElse(topicHash);
      reservation = "@" + topicHash + nameHash;
      patterns.add("@" + topicHash + "%");
      patterns.add("@" + "_".repeat(HASH_LENGTH) + nameHash + "%");
    }
    if (ownerName.isPresent()) {
      reservation = "@" + hash("owner " + ownerName.get()).repeat(2);
      patterns.add(reservation + "%");
    }
  }

  private static String hash(String text) {
    return Sha256.hex(text).substring(0, HASH_LENGTH);
  }

  /**
   * The reservation for a new event. It is null if neither a topic nor an owner is configured,
   * because another application may then relay the event.
   */
  public String reservation() {
    return reservation;
  }

  /** The SQL or JPQL condition that this application may send an event, given its claim column. */
  String ownershipCondition(String column) {
    return patterns.stream()
        .map(pattern -> " OR " + column + " LIKE '" + pattern + "'")
        .collect(
            Collectors.joining("", "(" + column + " IS NULL OR " + column + " NOT LIKE '@%'", ")"));
  }

  /** Whether this application may send an event with this value of {@code claimed_by}. */
  boolean mayClaim(String claimedBy) {
    return !isReserved(claimedBy)
        || patterns.stream()
            .anyMatch(like -> claimedBy.matches(like.replace('_', '.').replace("%", ".*")));
  }

  private static boolean isReserved(String claimedBy) {
    return claimedBy != null && claimedBy.startsWith("@");
  }

  /** Returns the new value of {@code claimed_by} when the relay claims an event. */
  String claimValue(String claimedBy, String relayId) {
    if (!isReserved(claimedBy)) {
      return relayId;
    }
    String reserved = claimedBy.substring(0, RESERVATION_LENGTH);
    if (!reserved.equals(reservation) && !hasWarned.getAndSet(true)) {
      LOG.warn(
          "This application sends events that were appended under another topic, application name or owner. That is right after a renaming. If they are another application's, give each its own "
              + SETTING);
    }
    return reserved + token(relayId);
  }

  /** The LIKE pattern of the relay's claims on reserved events. */
  static String claimPattern(String relayId) {
    return "@" + "_".repeat(2 * HASH_LENGTH) + token(relayId);
  }

  /** Returns the random suffix of the relay's id. */
  private static String token(String relayId) {
    return relayId.substring(Math.max(0, relayId.length() - TOKEN_LENGTH));
  }
}
