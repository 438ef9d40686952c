package org.justonce.provider;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;
import org.justonce.node.paging.ListCursor;
import org.justonce.text.NullableText;

/** A provider's event that is stored for operators, usually because it could not be applied. */
@Entity
@Table(name = "provider_event")
public class ProviderEvent {

  @Id private String id;

  private String provider;

  @Column(name = "delivery_id")
  private String deliveryId;

  private String reason;

  private String type;

  private String body;

  /** How often the event was received; {@code repeatedAt} is the last time. */
  private int times;

  @Column(name = "received_at")
  private Instant receivedAt;

  @Column(name = "repeated_at")
  private Instant repeatedAt;

  /** For JPA. */
  protected ProviderEvent() {}

  /** The event as an item of the operators' list, without its body. */
  public JsonObject json() {
    return builder().build();
  }

  /** The event with its body, which is null when the signature was invalid. */
  public JsonObject jsonWithBody() {
    return builder().add("body", NullableText.of(body)).build();
  }

  private JsonObjectBuilder builder() {
    return JSON.createObjectBuilder()
        .add("id", id)
        .add("provider", provider)
        .add("deliveryId", NullableText.of(deliveryId))
        .add("reason", reason)
        .add("type", NullableText.of(type))
        .add("times", times)
        .add("receivedAt", receivedAt.toString())
        .add("repeatedAt", repeatedAt.toString());
  }

  public ListCursor cursor() {
    return new ListCursor(receivedAt, id);
  }

  public String id() {
    return id;
  }

  public String provider() {
    return provider;
  }

  public String deliveryId() {
    return deliveryId;
  }

  public String reason() {
    return reason;
  }

  public String type() {
    return type;
  }

  public String body() {
    return body;
  }

  public int times() {
    return times;
  }

  public Instant receivedAt() {
    return receivedAt;
  }

  public Instant repeatedAt() {
    return repeatedAt;
  }
}
