package org.justonce.reply;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.justonce.messaging.OutgoingMessage;
import org.justonce.platform.StoredInstant;
import org.justonce.platform.TraceContext;

/** The answer to a message. It is kept as long as the message is known to have taken effect. */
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

  /** Null when nobody has asked for it. */
  private String destination;

  private int topic;

  @Column(name = "correlation_id")
  private String correlationId;

  /** As JSON. It counts in place of the id unless a node of 1.0.0 has asked for the reply since. */
  private String correlation;

  @Column(name = "correlation_asked")
  private Integer correlationAsked;

  private int asked;

  @Column(name = "asked_at")
  private Instant askedAt;

  @Column(name = "due_at")
  private Instant dueAt;

  /** Why its destination takes nothing; null unless that has lasted. */
  private String failure;

  /** For JPA. */
  protected Reply() {}

  String id() {
    return id;
  }

  /** What it answers, for the log. */
  String subject() {
    return "message " + messageId + " of " + consumer;
  }

  ReplyAddress to() {
    return new ReplyAddress(
        destination,
        topic == 1,
        Objects.equals(correlationAsked, asked)
            ? Correlation.ofJson(correlation)
            : Correlation.by(correlationId));
  }

  /** How often it was asked for, this time included: each time it is sent again. */
  int asked() {
    return asked;
  }

  /** For how long it has been waited for. */
  Duration age() {
    return Duration.between(askedAt, StoredInstant.now());
  }

  boolean hasFailed() {
    return failure != null;
  }

  boolean isSuccess() {
    return status / 100 == 2;
  }

  /** Whether it has yet to be sent to another requester, which is not known to be gone. */
  boolean isOwedToAnotherThan(ReplyAddress requester) {
    return dueAt != null && !hasFailed() && !to().equals(requester);
  }

  List<OutgoingMessage> messages() {
    return to().messages(id + "-" + asked, status, body, TraceContext.ofStored(traceContext));
  }
}
