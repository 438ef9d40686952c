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
import org.justonce.platform.InstantConverter;
import org.justonce.text.Sha256;

/**
 * The proof that a message has taken effect for a consumer. It commits with the effect and never
 * changes. The hash of the body tells a duplicate from a different message that reuses the id.
 */
@Entity
@Table(name = "inbox")
@IdClass(InboxEntry.Key.class)
public class InboxEntry {

  @Id private String consumer;

  @Id
  @Column(name = "message_id")
  private String messageId;

  @Column(name = "body_hash")
  private String bodyHash;

  @Column(name = "received_at")
  @Convert(converter = InstantConverter.class)
  private Instant receivedAt;

  /** For JPA. */
  protected InboxEntry() {}

  /** Creates the entry with which a delivery claims its message id. */
  public InboxEntry(Delivery delivery) {
    consumer = delivery.consumer();
    messageId = delivery.messageId();
    bodyHash = Sha256.hex(delivery.body());
  }

  /** Whether the stored entry of the same id, which has this hash, is of the same message. */
  public boolean isDuplicateOf(String storedBodyHash) {
    return bodyHash.equals(storedBodyHash);
  }

  /** SHA-256 of the body, as 64 hexadecimal digits. */
  public String bodyHash() {
    return bodyHash;
  }

  /** The primary key, as JPA wants it. */
  public static class Key implements Serializable {

    private static final long serialVersionUID = 1L;

    private String consumer;
    private String messageId;

    /** For JPA. */
    public Key() {}

    @Override
    public boolean equals(Object other) {
      return other instanceof Key key
          && Objects.equals(consumer, key.consumer)
          && Objects.equals(messageId, key.messageId);
    }

    @Override
    public int hashCode() {
      return Objects.hash(consumer, messageId);
    }
  }
}
