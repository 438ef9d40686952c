package org.justonce.reply;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.justonce.log.TraceContext;
import org.justonce.messaging.jms.OutgoingMessage;
import org.justonce.sql.StoredInstant;

/** The stored reply to a JMS request, kept as long as its id is remembered for deduplication. */
@Entity
@Table(name = "reply")
public class Reply {

  @Id private String id;

  private String consumer;

  @Column(name = "message_id")
  private String messageId;

  private int status;

  private String body;

  @Column(name = "trace_context")
  private String traceContext;

  /** The reply queue or topic; null if no request had a reply address. */
  private String destination;

  /** 1 if the destination is a topic, and 0 for a queue. */
  private int topic;

  /** The correlation id in rows that release 1.0.0 wrote last. */
  @Column(name = "correlation_id")
  private String correlationId;

  /**
   * The {@link Correlation} as JSON. It is stale if the two request counts below differ, because
   * release 1.0.0 updated only {@code correlationId} for a repeated request.
   */
  private String correlation;

  @Column(name = "correlation_asked")
  private Integer correlationRequestCount;

  @Column(name = "asked")
  private int requestCount;

  @Column(name = "asked_at")
  private Instant requestedAt;

  /** When the reply may next be sent; null if nothing is left to send. */
  @Column(name = "due_at")
  private Instant dueAt;

  /** Why the reply cannot be sent; null unless sending has failed for several seconds. */
  private String failure;

  /** For JPA. */
  protected Reply() {}

  String id() {
    return id;
  }

  /** Describes the request for the log. */
  String requestDescription() {
    return "message " + messageId + " of " + consumer;
  }

  ReplyAddress address() {
    return new ReplyAddress(
        destination,
        topic == 1,
        Objects.equals(correlationRequestCount, requestCount)
            ? Correlation.ofJson(correlation)
            : Correlation.by(correlationId));
  }

  /** How often the reply was requested. Each repeated request sends it again. */
  int requestCount() {
    return requestCount;
  }

  /** The time since the reply was last requested. */
  Duration age() {
    return Duration.between(requestedAt, StoredInstant.now());
  }

  boolean hasFailed() {
    return failure != null;
  }

  boolean isSuccess() {
    return status / 100 == 2;
  }

  /** Whether the reply is still to be sent to a different requester, and has not failed. */
  boolean isPendingForOtherRequester(ReplyAddress requester) {
    return dueAt != null && !hasFailed() && !address().equals(requester);
  }

  OutgoingMessage message() {
    return address()
        .message(
            id + "-" + requestCount,
            messageId,
            requestCount > 1,
            status,
            body,
            TraceContext.ofStored(traceContext));
  }
}
