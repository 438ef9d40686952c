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
import org.justonce.application.paging.ListCursor;
import org.justonce.messaging.Delivery;
import org.justonce.platform.Database;
import org.justonce.platform.ListQuery;
import org.justonce.platform.SqlQuery;
import org.justonce.platform.StoredInstant;

/** Events of providers that an operator should see: kept, so that nothing about money vanishes. */
@ApplicationScoped
public class ProviderEvents {

  /** Of the type, in characters. */
  private static final int MAX_TYPE = 255;

  @PersistenceContext(unitName = "justonce")
  private EntityManager entityManager;

  @Inject private Database database;
  @Inject private ProviderEventCounts counts;

  /** For the container. */
  public ProviderEvents() {}

  public ProviderEvents(
      EntityManager entityManager, Database database, ProviderEventCounts counts) {
    this.entityManager = entityManager;
    this.database = database;
    this.counts = counts;
  }

  /** Why an operator should look at an event. */
  public enum Reason {
    /** No type that means something here. */
    UNKNOWN_TYPE,
    /** The text is no event, or says too little. */
    UNREADABLE,
    /** There is no such order, or no such payment of it. */
    UNKNOWN_SUBJECT,
    /** It names another amount than the refund has, or more is gone than was paid. */
    OTHER_AMOUNT,
    /** It is of another account, or of test mode under a live key or the reverse. */
    OTHER_ACCOUNT,
    /** The provider has made two refunds for one of ours. Both count. */
    REFUND_DOUBLED,
    /** It took effect, but only polling found it. */
    WEBHOOK_MISSED,
    /** None of the provider's secrets has signed it. */
    WRONG_SIGNATURE,
    /** It was signed, but too long ago or in the future. */
    WRONG_TIME;

    /** As the API calls it, such as {@code unknown-type}. */
    public String code() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /**
   * Keeps an event that the provider has signed; once, however often it comes.
   *
   * <p>Transaction: required.
   *
   * @param type as the event says; null when it says none
   */
  @Transactional
  public void keep(String provider, Delivery delivery, Reason reason, String type) {
    String shortened =
        type == null || type.length() <= MAX_TYPE ? type : type.substring(0, MAX_TYPE);
    counts.count(provider, reason, shortened);
    write(
        provider,
        delivery.messageId(),
        reason,
        shortened,
        delivery.body(),
        1,
        delivery.messageId());
  }

  /** As {@link #keep}, in a transaction of its own: that of the event is rolled back. */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  public void keepAnyway(String provider, Delivery delivery, Reason reason) {
    keep(provider, delivery, reason, null);
  }

  /**
   * Notes callbacks whose signature is wrong: how many in this hour, and nothing that they said.
   *
   * <p>Transaction: a new one.
   */
  @Transactional(Transactional.TxType.REQUIRES_NEW)
  public void noteRefused(String provider, Reason reason, int times) {
    Instant hour = StoredInstant.now().truncatedTo(ChronoUnit.HOURS);
    write(provider, null, reason, null, null, times, hour.toString());
  }

  private void write(
      String provider,
      String deliveryId,
      Reason reason,
      String type,
      String body,
      int times,
      String identity) {
    String name = String.join("\n", provider, reason.name(), identity);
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
            storable(type),
            storable(body),
            times);
    if (!isNew) {
      database.execute(
          "UPDATE provider_event SET times = times + ?, repeated_at = %s WHERE id = ?"
              .formatted(database.now()),
          times,
          id);
    }
  }

  /** Whether the inbox has this delivery. Transaction: mandatory. */
  public boolean isKnown(Delivery delivery) {
    return !database
        .read(
            new SqlQuery<>(
                "SELECT 1 FROM inbox WHERE consumer = ? AND message_id = ?", row -> true),
            delivery.consumer(),
            delivery.messageId())
        .isEmpty();
  }

  /** Which field of a kept event cannot be read, in a sentence; empty for none. */
  public static Optional<String> faultOf(String provider, String body) {
    try {
      PaymentEvent event = PaymentEventReader.ofCallback(provider, body);
      if (event instanceof PaymentEvent.Incomplete incomplete) {
        return Optional.of(incomplete.reason());
      }
      return event instanceof PaymentEvent.Unknown unknown
          ? Optional.ofNullable(unknown.fault())
          : Optional.empty();
    } catch (PaymentEventReader.Unreadable e) {
      return Optional.of(e.getMessage());
    }
  }

  /** PostgreSQL keeps no text with this character. */
  private static String storable(String text) {
    return text == null ? null : text.replace('\0', '\uFFFD');
  }

  /**
   * A page of them, what came last first.
   *
   * <p>Transaction: required.
   *
   * @param provider null for any
   * @param reason null for any
   * @param after the last one of the page before; null for the first page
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

  /** One of them, if there is one with this id. Transaction: required. */
  @Transactional
  public Optional<ProviderEvent> find(String id) {
    database.connect();
    return Optional.ofNullable(entityManager.find(ProviderEvent.class, id));
  }
}
