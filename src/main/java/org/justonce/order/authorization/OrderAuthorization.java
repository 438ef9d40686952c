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
import java.util.Objects;
import java.util.stream.Stream;
import org.justonce.application.json.NullableText;
import org.justonce.order.value.AuthorizationRequest;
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
    json = jsonOf(hold).toString();
  }

  public boolean isCopyOf(PaymentAuthorization hold) {
    return json() instanceof JsonObject shown
        && Stream.of("provider", "providerRef")
            .allMatch(field -> shown.get(field).equals(jsonOf(hold).get(field)));
  }

  /** As the API shows a hold. */
  public static JsonObject jsonOf(PaymentAuthorization hold) {
    AuthorizationRequest state = hold.request();
    long captureMinor = state.captureMinor();
    return JSON.createObjectBuilder()
        .add("status", state.status().name())
        .add("amountMinor", hold.money().amountMinor())
        .add("captureBefore", NullableText.of(Objects.toString(state.hold().captureBefore(), null)))
        .add("provider", hold.money().provider())
        .add("providerRef", state.providerRef())
        .add("captureMinor", captureMinor == 0 ? JsonValue.NULL : JSON.createValue(captureMinor))
        .add("reason", NullableText.of(hold.reason()))
        .build();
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
