package org.justonce.messaging;

import jakarta.persistence.Column;
import jakarta.persistence.Convert;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import jakarta.persistence.UniqueConstraint;
import java.time.Instant;
import org.justonce.platform.InstantConverter;

/**
 * A row of the outbox: an event, stored in the transaction of what it reports. It waits until a
 * relay claims it, sends it, and sets {@code sentAt}. An operator may hold it back by {@linkplain
 * EventParking parking} it.
 */
@Entity
@Table(name = "outbox", uniqueConstraints = @UniqueConstraint(columnNames = {"stream", "sequence"}))
public class OutboxEvent {

  @Id private String id;

  private String stream;

  private int sequence;

  private String type;

  /** Definitions such as this one are for applications that let JPA generate their tables. */
  @Column(columnDefinition = "TEXT")
  private String payload;

  /** Has room for {@code traceparent}, a separator and the longest {@code tracestate}. */
  @Column(name = "trace_context", length = 568)
  private String traceContext;

  @Column(name = "created_at")
  @Convert(converter = InstantConverter.class)
  private Instant createdAt;

  @Column(name = "sent_at")
  @Convert(converter = InstantConverter.class)
  private Instant sentAt;

  /**
   * The relay that has claimed it, and in a shared table its application; see {@code EventOwner}.
   */
  @Column(name = "claimed_by")
  private String claimedBy;

  @Column(name = "claimed_until")
  @Convert(converter = InstantConverter.class)
  private Instant claimedUntil;

  @Column(name = "parked_at")
  @Convert(converter = InstantConverter.class)
  private Instant parkedAt;

  /** A copy of what the payload names, for queries; null for the application's topic. */
  @Column(length = 512)
  private String destination;

  /** How often a relay has failed to send it; null for never. */
  private Integer attempts;

  @Column(name = "last_error", length = 1024)
  private String lastError;

  /**
   * {@code DISCARDED} or {@code EXPIRED} if it will never be sent. {@code sentAt} is then the time
   * at which it stopped waiting.
   */
  @Column(length = 16)
  private String dropped;

  /** For JPA. Rows are inserted by {@code OutboxStore}. */
  protected OutboxEvent() {}
}
