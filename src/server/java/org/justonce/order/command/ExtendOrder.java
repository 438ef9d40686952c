package org.justonce.order.command;

import java.time.Instant;
import org.justonce.node.json.RequestDocument;
import org.justonce.node.json.TimestampField;

/** The command to move the dates of an unpaid order. Null leaves a date as it is. */
public record ExtendOrder(Instant dueAt, Instant expiresAt) {

  /** Reads the command, or throws the problem 422 {@code validation-failed}. */
  public static ExtendOrder read(RequestDocument document) {
    ExtendOrder command =
        new ExtendOrder(
            TimestampField.readOptional(document, "dueAt"),
            TimestampField.readOptional(document, "expiresAt"));
    if (document.isAbsent("dueAt") && document.isAbsent("expiresAt")) {
      document.note("expiresAt", "required", "is required, unless dueAt is given");
    }
    document.refuseUnknownMembers();
    document.throwIfInvalid();
    return command;
  }
}
