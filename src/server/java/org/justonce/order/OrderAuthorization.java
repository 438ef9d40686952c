package org.justonce.order;

import jakarta.persistence.Column;
import jakarta.persistence.Embeddable;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import java.sql.ResultSet;
import java.sql.SQLException;
import org.justonce.payment.hold.AuthorizationStatus;
import org.justonce.payment.hold.AuthorizationView;
import org.justonce.payment.hold.PaymentAuthorization;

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

  public boolean isHeldOrCapturing() {
    return status != null && status.isHeldOrCapturing();
  }

  public boolean isCapturing() {
    return status == AuthorizationStatus.CAPTURING;
  }

  public void copyFrom(PaymentAuthorization hold) {
    status = hold.status();
    json = AuthorizationView.of(hold).json().toString();
  }

  public boolean isCopyOf(PaymentAuthorization hold) {
    AuthorizationView copy = view();
    return copy != null
        && copy.provider().equals(hold.asPayment().provider())
        && copy.providerRef().equals(hold.snapshot().providerRef());
  }

  /** Returns null if the order has no hold. */
  public AuthorizationView view() {
    return json == null ? null : AuthorizationView.parse(json);
  }
}
