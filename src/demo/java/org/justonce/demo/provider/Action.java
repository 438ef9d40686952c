package org.justonce.demo.provider;

import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;
import org.justonce.demo.web.HttpError;

/** What the customer, the provider's staff or the bank can do on a payment's page. */
enum Action {
  PAY("Pay"),
  DECLINE("Decline"),
  CANCEL("Cancel"),
  CAPTURE("Capture"),
  RELEASE("Release the hold"),
  REFUND("Refund"),
  DISPUTE("Open a dispute"),
  WIN("Win the dispute"),
  LOSE("Lose the dispute"),
  RESEND("Send the last webhook again");

  final String label;

  Action(String label) {
    this.label = label;
  }

  /** Throws an {@link HttpError} 400 unless the text is the {@link #formValue} of an action. */
  static Action parse(String text) {
    for (Action action : values()) {
      if (action.formValue().equals(text)) {
        return action;
      }
    }
    String names = Arrays.stream(values()).map(Action::formValue).collect(Collectors.joining(", "));
    throw new HttpError(400, "action must be one of " + names + ".");
  }

  String formValue() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Whether the customer does it, and then returns to the shop. */
  boolean isByCustomer() {
    return this == PAY || this == DECLINE || this == CANCEL;
  }

  boolean takesAmount() {
    return this == CAPTURE || this == REFUND || this == DISPUTE;
  }
}
