package org.justonce.provider;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import org.justonce.messaging.Delivery;
import org.justonce.node.paging.ListCursor;
import org.justonce.platform.Database;
import org.justonce.sql.ListQuery;
import org.justonce.sql.StoredInstant;

/** Stores the provider events that need an operator's attention, so that none is silently lost. */
@ApplicationScoped
public class ProviderEventStore {

  private static final int MAX_TYPE_LENGTH = 255;

  @PersistenceContext(unitName = "justonce")
  private EntityManager entityManager;

  @Inject private Database database;
  @Inject private ProviderEventCounts counts;

  /** For the container. */
  public ProviderEventStore() {}

  public ProviderEventStore(
      EntityManager entityManager, Database database, ProviderEventCounts counts) {
    this.entityManager = entityManager;
    this.database = database;
    this.counts = counts;
  }

  /** Why an operator should look at an event. */
  public enum Reason {
    /** The event's type is not supported. */
    UNKNOWN_TYPE,
    /** The body is not an event, or lacks required fields. */
    UNREADABLE,
    /** The event refers to an unknown order or payment. */
    UNKNOWN_SUBJECT,
    /** The amount differs from that of the known refund, or more was reversed than was paid. */
    OTHER_AMOUNT,
    /** The event belongs to another account, or its mode (test or live) is not the API key's. */
    OTHER_ACCOUNT,
    /** The provider made two refunds for one refund request. Both are booked. */
    REFUND_DOUBLED,
    /** The event was applied, but polling found it and no webhook did. */
    WEBHOOK_MISSED,
    /** An operator discarded the dead letter of this refund or dispute. */
    DISCARDED,
    /** The signature matches none of the provider's secrets. */
    WRONG_SIGNATURE,
    /** The signature is valid, but its timestamp is too old or in the future. */
    WRONG_TIME;

    /** The reason's name in the API, such as {@code unknown-type}. */
    public String code() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /**
   * Stores a verified event. A redelivery only increases the event's count. Transaction: required.
   *
   * @param type the event's type; null when it has none
   */
  @Transactional
  public void record(String provider, Delivery delivery, Reason reason, String type) {
    String truncatedType =
        type == null || type.length() <= MAX_TYPE_LENGTH
            ? type
            : type.substring(0, MAX_TYPE_LENGTH);
    counts.count(provider, reason, truncatedType);
    String deliveryId = delivery.messageId();
    insertOrIncrement(provider, deliveryId, reason, truncatedType, delivery.body(), 1, deliveryId);
  }

  /** Like {@link #record}, but survives the rollback of the event's own transaction. */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  public void recordInNewTransaction(String provider, Delivery delivery, Reason reason) {
    record(provider, delivery, reason, null);
  }

  /**
   * Adds to this hour's count of webhooks with an invalid signature. Their bodies are not stored.
   *
   * <p>Transaction: a new one.
   */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  public void recordRejected(String provider, Reason reason, int occurrences) {
    Instant hour = StoredInstant.now().truncatedTo(ChronoUnit.HOURS);
    insertOrIncrement(provider, null, reason, null, null, occurrences, hour.toString());
  }

  private void insertOrIncrement(
      String provider,
      String deliveryId,
      Reason reason,
      String type,
      String body,
      int occurrences,
      String deduplicationKey) {
    String name = String.join("\n", provider, reason.name(), deduplicationKey);
    String id = UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)).toString();
    boolean isNew =
        database.insertIfAbsent(
            """
            INSERT INTO provider_event
              (id, provider, delivery_id, reason, type, body, times, received_at, repeated_at)
            VALUES (?, ?, ?, ?, ?, ?, ?, %s, %s)"""
                .formatted(database.now(), database.now()),
            id,
            provider,
            deliveryId,
            reason.code(),
            withoutNul(type),
            withoutNul(body),
            occurrences);
    if (!isNew) {
      database.execute(
          "UPDATE provider_event SET times = times + ?, repeated_at = %s WHERE id = ?"
              .formatted(database.now()),
          occurrences,
          id);
    }
  }

  /** Whether this delivery was already processed. Transaction: mandatory. */
  public boolean isInInbox(Delivery delivery) {
    return !database
        .read(
            "SELECT 1 FROM inbox WHERE consumer = ? AND message_id = ?",
            row -> true,
            delivery.consumer(),
            delivery.messageId())
        .isEmpty();
  }

  /** A sentence that names the unreadable field of a stored event; empty if there is none. */
  public static Optional<String> parseErrorOf(String provider, String body) {
    try {
      return switch (PaymentEventReader.ofCallback(provider, body)) {
        case PaymentEvent.Incomplete incomplete -> Optional.of(incomplete.reason());
        case PaymentEvent.Unknown unknown -> Optional.ofNullable(unknown.fault());
        case PaymentEvent.Settled _,
            PaymentEvent.OfHold _,
            PaymentEvent.Processing _,
            PaymentEvent.Ended _,
            PaymentEvent.GivenBack _ ->
            Optional.empty();
      };
    } catch (PaymentEventReader.Unreadable e) {
      return Optional.of(e.getMessage());
    }
  }

  /** Replaces NUL, which PostgreSQL cannot store in a text column. */
  private static String withoutNul(String text) {
    return text == null ? null : text.replace('\0', '\uFFFD');
  }

  /**
   * Returns a page of events, newest first. Transaction: required.
   *
   * @param provider null for any, as with {@code reason}
   * @param after the last event of the previous page; null for the first page
   * @param limit at least 1
   */
  @Transactional
  public List<ProviderEvent> list(String provider, Reason reason, ListCursor after, int limit) {
    database.connect();
    return new ListQuery("SELECT e FROM ProviderEvent e")
        .and("e.provider = ?", provider)
        .and("e.reason = ?", reason == null ? null : reason.code())
        .orderBy("e.receivedAt DESC", "e.id DESC")
        .after(after, ListCursor::keys)
        .entities(entityManager, ProviderEvent.class, limit);
  }

  /** Transaction: required. */
  @Transactional
  public Optional<ProviderEvent> find(String id) {
    database.connect();
    return Optional.ofNullable(entityManager.find(ProviderEvent.class, id));
  }
}
