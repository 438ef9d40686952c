package org.justonce.admin.api;

import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import org.justonce.node.json.RequestDocument;
import org.justonce.platform.ProblemException;
import org.justonce.text.StoredText;

/**
 * An operator's command to end a payment attempt at a provider.
 *
 * @param attempt the attempt's number in the order's list of attempts
 */
record EndAttempt(
    @Min(1) int attempt, @NotNull @Size(min = 1, max = 1024) @StoredText String reason) {

  /** Parses the command, or throws a 422 {@link ProblemException} if it is invalid. */
  static EndAttempt read(RequestDocument document) {
    EndAttempt command = new EndAttempt(document.int32("attempt"), document.text("reason"));
    document.check(command);
    document.refuseUnknownMembers();
    document.throwIfInvalid();
    return command;
  }
}
