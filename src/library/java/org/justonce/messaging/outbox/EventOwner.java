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
import org.justonce.messaging.WaitingEvent;
import org.justonce.messaging.jms.ConnectionFactoryLookup;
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
 *
 * <p>A host's own message is reserved in the same way, but by the connection factory's name where
 * that is set. Its hashes differ from those of events, so that a relay of 1.3.0 beside this one
 * leaves it alone: that relay would send it as an event.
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
  private String messageReservation;
  private boolean hasTopic = true;

  /** For the container, which then calls {@link #configure}. */
  public EventOwner() {}

  EventOwner(
      Optional<String> topic,
      Optional<String> factory,
      Optional<String> name,
      Optional<String> ownerName) {
    identify(topic, factory, name, ownerName);
  }

  @PostConstruct
  void configure() {
    identify(
        Destinations.configured().topic(),
        ConfigProvider.getConfig().getOptionalValue(ConnectionFactoryLookup.SETTING, String.class),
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

  private void identify(
      Optional<String> topic,
      Optional<String> factory,
      Optional<String> name,
      Optional<String> ownerName) {
    hasTopic = topic.isPresent();
    if (hasTopic) {
      reservation = recognize("topic " + topic.get(), name.map("name "::concat));
    }
    messageReservation =
        recognize(
            "messages by " + factory.or(() -> topic).or(() -> name).orElse(""),
            name.map("messages of "::concat));
    if (ownerName.isPresent()) {
      reservation = recognizeExactly("owner " + ownerName.get());
      messageReservation = recognizeExactly("messages of owner " + ownerName.get());
    }
  }

  /** Returns the reservation with both hashes. From now on, one with either is recognized. */
  private String recognize(String route, Optional<String> name) {
    String nameHash = hash(name.orElse(route));
    patterns.add("@" + hash(route) + "%");
    patterns.add("@" + "_".repeat(HASH_LENGTH) + nameHash + "%");
    return "@" + hash(route) + nameHash;
  }

  private String recognizeExactly(String owner) {
    String exact = "@" + hash(owner).repeat(2);
    patterns.add(exact + "%");
    return exact;
  }

  private static String hash(String text) {
    return Sha256.hex(text).substring(0, HASH_LENGTH);
  }

  /**
   * The reservation for a new row. An event has none if neither a topic nor an owner is configured,
   * because another application may then relay it.
   */
  String reservationOf(WaitingEvent row) {
    return MessagePayload.isMessage(row.payload()) ? messageReservation : reservation;
  }

  /**
   * What an SQL or JPQL condition needs to leave out the events that wait for a topic. A node of
   * 1.3.0 names the destination only in the payload.
   */
  String andHasRoute(String alias) {
    return hasTopic
        ? ""
        : " AND (%1$s.destination IS NOT NULL OR %1$s.payload LIKE '{\"destination\":%%')"
            .formatted(alias);
  }

  /** The SQL or JPQL condition that this application may send an event, given its claim column. */
  String ownershipCondition(String column) {
    return patterns.stream()
        .map(pattern -> " OR " + column + " LIKE '" + pattern + "'")
        .collect(
            Collectors.joining("", "(" + column + " IS NULL OR " + column + " NOT LIKE '@%'", ")"));
  }

  /** Whether this application may and can send the row, given its {@code claimed_by}. */
  boolean mayClaim(WaitingEvent row, String claimedBy) {
    return (hasTopic || row.destination().isPresent())
        && (!isReserved(claimedBy) || isOwn(claimedBy));
  }

  private boolean isOwn(String reserved) {
    return reserved.equals(reservation)
        || reserved.equals(messageReservation)
        || patterns.stream()
            .anyMatch(like -> reserved.matches(like.replace('_', '.').replace("%", ".*")));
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
    if (!reserved.equals(reservation)
        && !reserved.equals(messageReservation)
        && !hasWarned.getAndSet(true)) {
      LOG.warn(
          "This application sends events that were appended under another topic, connection factory, application name or owner. That is right after a renaming. If they are another application's, give each its own "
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
