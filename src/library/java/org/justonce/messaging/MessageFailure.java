package org.justonce.messaging;

import jakarta.persistence.Column;
import jakarta.persistence.Convert;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.Table;
import java.io.Serializable;
import java.time.Instant;
import java.util.Objects;
import org.justonce.messaging.incoming.MessageIdentity;
import org.justonce.platform.InstantConverter;

/** The last failure of a message that has not taken effect. */
@Entity
@Table(name = "message_failure")
@IdClass(MessageFailure.Key.class)
public class MessageFailure {

  @Id private String consumer;

  @Id
  @Column(name = "message_id")
  private String messageId;

  @Id
  @Column(name = "body_hash")
  private String bodyHash;

  @Column(name = "delivery_count")
  private int deliveryCount;

  @Column(length = 1024)
  private String reason;

  @Column(name = "failed_at")
  @Convert(converter = InstantConverter.class)
  private Instant failedAt;

  /** For JPA. */
  protected MessageFailure() {}

  /** The primary key, as JPA wants it. */
  public static class Key implements Serializable {

    private static final long serialVersionUID = 1L;

    private String consumer;
    private String messageId;
    private String bodyHash;

    /** For JPA. */
    public Key() {}

    @Override
    public boolean equals(Object other) {
      return other instanceof Key key
          && Objects.equals(consumer, key.consumer)
          && Objects.equals(messageId, key.messageId)
          && Objects.equals(bodyHash, key.bodyHash);
    }

    @Override
    public int hashCode() {
      return Objects.hash(consumer, messageId, bodyHash);
    }
  }

  public MessageIdentity message() {
    return new MessageIdentity(messageId, bodyHash);
  }

  public DeadLetter.Failure view() {
    return new DeadLetter.Failure(reason, deliveryCount, failedAt);
  }
}
