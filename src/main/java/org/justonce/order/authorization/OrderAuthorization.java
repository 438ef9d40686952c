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

/** An order's capture mode and a copy of its current authorization hold, in the order's row. */
@Embeddable
public class OrderAuthorization {

  @Column(name = "manual_capture")
  private int manualCapture;

  /** Null while the order has no hold, as is {@code json}. */
  @Column(name = "authorization_status")
  @Enumerated(EnumType.STRING)
  private AuthorizationStatus status;

  @Column(name = "authorization_json")
  private String json;

  /** For JPA. */
  protected OrderAuthorization() {}

  public OrderAuthorization(boolean isManual) {
    manualCapture = isManual ? 1 : 0;
  }

  /** Reads the fields from an order's row. The result must not be persisted. */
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

  /** Renders a hold as the API shows it. */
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

  /** The copy of the current hold; JSON null if there is none. */
  public JsonValue json() {
    if (json == null) {
      return JsonValue.NULL;
    }
    try (JsonReader reader = JSON.createReader(new StringReader(json))) {
      return reader.readObject();
    }
  }
}
