package org.justonce.order.api;

import java.util.List;
import org.justonce.node.json.RequestDocument;
import org.justonce.order.command.CapturePayment;
import org.justonce.order.command.ExtendOrder;
import org.justonce.order.command.PlaceOrder;
import org.justonce.platform.CallerTenant;
import org.justonce.text.StoredText;

/** A command on the orders queue. It names its tenant, because a queue identifies no sender. */
sealed interface OrderMessage {

  int MAX_TENANT_LENGTH = 64;

  /** The tenant's name, 1 to 64 characters. */
  String tenant();

  /** Places an order. The shop's order number is required, to detect duplicates. */
  record Place(String tenant, PlaceOrder command) implements OrderMessage {}

  record Capture(String tenant, String orderId, CapturePayment command) implements OrderMessage {}

  record Extend(String tenant, String orderId, ExtendOrder command) implements OrderMessage {}

  record Cancel(String tenant, String orderId) implements OrderMessage {}

  /**
   * Parses a message. Its {@code type} is the last path segment of the equivalent HTTP route. A
   * message without a type places an order.
   *
   * @throws org.justonce.platform.ProblemException 422 {@code validation-failed}
   */
  static OrderMessage read(RequestDocument document) {
    String tenant = document.text("tenant");
    if (tenant != null && !isValidTenantName(tenant)) {
      document.note("tenant", "form", "must be the name of a tenant");
    }
    if (!document.has("type")) {
      return new Place(tenant, readPlaceOrder(document));
    }
    String type = String.valueOf(document.text("type"));
    if (!List.of("capture", "extension", "cancellation").contains(type)) {
      document.throwIfInvalid();
      document.note("type", "form", "must be capture, extension or cancellation, or be left out");
      document.throwIfInvalid();
    }
    String orderId = document.text("orderId");
    return switch (type) {
      case "capture" -> new Capture(tenant, orderId, CapturePayment.read(document));
      case "extension" -> new Extend(tenant, orderId, ExtendOrder.read(document));
      default -> {
        document.refuseUnknownMembers();
        document.throwIfInvalid();
        yield new Cancel(tenant, orderId);
      }
    };
  }

  private static PlaceOrder readPlaceOrder(RequestDocument document) {
    if (!document.has("reference")) {
      document.note("reference", "required", "is required");
    }
    PlaceOrder command = PlaceOrder.read(document);
    if (command.details().reference() == null) {
      document.note("reference", "required", "is required");
      document.throwIfInvalid();
    }
    return command;
  }

  private static boolean isValidTenantName(String name) {
    return !name.isBlank()
        && name.length() <= MAX_TENANT_LENGTH
        && StoredText.FORM.matcher(name).matches()
        && !CallerTenant.isReserved(name);
  }
}
