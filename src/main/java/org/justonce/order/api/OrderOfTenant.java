package org.justonce.order.api;

import org.justonce.application.json.RequestDocument;
import org.justonce.order.value.PlaceOrder;
import org.justonce.platform.CallerTenant;
import org.justonce.platform.ProblemException;
import org.justonce.platform.StoredText;

/**
 * The command to place an order, from a door that does not know its callers' tenants.
 *
 * @param tenant whose order it is, 1 to 64 characters
 * @param command with a reference: it tells a repetition from another order
 */
record OrderOfTenant(String tenant, PlaceOrder command) {

  private static final int LONGEST_TENANT = 64;

  /**
   * Reads the command.
   *
   * @throws ProblemException 422 {@code validation-failed}
   */
  static OrderOfTenant read(RequestDocument document) {
    String tenant = document.text("tenant");
    if (tenant != null && !isTenant(tenant)) {
      document.note("tenant", "form", "must be the name of a tenant");
    }
    if (!document.has("reference")) {
      document.note("reference", "required", "is required");
    }
    PlaceOrder command = PlaceOrder.read(document);
    if (command.details().reference() == null) {
      document.note("reference", "required", "is required");
      document.throwIfInvalid();
    }
    return new OrderOfTenant(tenant, command);
  }

  private static boolean isTenant(String name) {
    return !name.isBlank()
        && name.length() <= LONGEST_TENANT
        && StoredText.FORM.matcher(name).matches()
        && !CallerTenant.isReserved(name);
  }
}
