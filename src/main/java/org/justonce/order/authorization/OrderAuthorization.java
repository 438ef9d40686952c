package org.justonce.order.authorization;

import static org.justonce.platform.SharedJson.JSON;

import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import jakarta.json.JsonValue;
import jakarta.persistence.Column;
import jakarta.persistence.Embeddable;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import java.io.StringReader;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.stream.Stream;
import org.justonce.order.value.AuthorizationStatus;

/** How an order is captured, and a copy of the hold that it shows, in the order's own row. */
@Embeddable
public class OrderAuthorization {

  @Column(name = "manual_capture")
  private int manualCapture;

  /** Null for none, as its JSON. */
  @Column(name = "authorization_status")
  @Enumerated(EnumType.STRING)
  private AuthorizationStatus status;

  @Column(name = "authorization_json")
  private String json;

  /** For JPA. */
  protected OrderAuthorization() {}

  /** Of a new order. */
  public OrderAuthorization(boolean isManual) {
    manualCapture = isManual ? 1 : 0;
  }

  /** As the row of its order has it, for reading only. */
  public OrderAuthorization(ResultSet row) throws SQLException {
    manualCapture = row.getInt("manual_capture");
    json = row.getString("authorization_json");
    status =
        json == null ? null : AuthorizationStatus.valueOf(row.getString("authorization_status"));
  }

  public boolean isManual() {
    return manualCapture == 1;
  }

  /** Whether a provider holds money that the order can still get. */
  public boolean securesOrder() {
    return status != null && status.securesOrder();
  }

  public boolean isCapturing() {
    return status == AuthorizationStatus.CAPTURING;
  }

  public void copy(PaymentAuthorization hold) {
    status = hold.status();
    json = hold.json().toString();
  }

  public boolean isCopyOf(PaymentAuthorization hold) {
    return json() instanceof JsonObject shown
        && Stream.of("provider", "providerRef")
            .allMatch(field -> shown.get(field).equals(hold.json().get(field)));
  }

  /** JSON's null for none. */
  public JsonValue json() {
    if (json == null) {
      return JsonValue.NULL;
    }
    try (JsonReader reader = JSON.createReader(new StringReader(json))) {
      return reader.readObject();
    }
  }
}
