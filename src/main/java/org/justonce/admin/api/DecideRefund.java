package org.justonce.admin.api;

import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import org.justonce.application.json.RequestDocument;
import org.justonce.platform.ProblemException;
import org.justonce.platform.StoredText;

/**
 * An operator's command to mark a pending refund as done or failed.
 *
 * @param refundRef the provider's id of the refund; may be null
 * @param note the operator's reason
 */
record DecideRefund(
    @NotNull @Size(max = 6) @Pattern(regexp = "done|failed") String outcome,
    @Size(min = 1, max = 255) @StoredText String refundRef,
    @NotNull @Size(min = 1, max = 1024) @StoredText String note) {

  /** Parses the command, or throws a 422 {@link ProblemException} if it is invalid. */
  static DecideRefund read(RequestDocument document) {
    DecideRefund command =
        new DecideRefund(
            document.text("outcome"), document.optionalText("refundRef"), document.text("note"));
    document.check(command);
    document.refuseUnknownMembers();
    document.throwIfInvalid();
    return command;
  }

  boolean isDone() {
    return outcome.equals("done");
  }
}
