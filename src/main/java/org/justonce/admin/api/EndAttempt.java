package org.justonce.admin.api;

import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import org.justonce.application.json.RequestDocument;
import org.justonce.platform.ProblemException;
import org.justonce.platform.StoredText;

/**
 * The command to end an attempt to have an order paid at a provider.
 *
 * @param attempt its number, as the list of attempts shows it: at least 1
 * @param reason why, 1 to 1024 characters
 */
record EndAttempt(
    @Min(1) int attempt, @NotNull @Size(min = 1, max = 1024) @StoredText String reason) {

  /**
   * Reads the command.
   *
   * @throws ProblemException 422 {@code validation-failed}
   */
  static EndAttempt read(RequestDocument document) {
    EndAttempt command = new EndAttempt(document.int32("attempt"), document.text("reason"));
    document.check(command);
    document.refuseUnknownMembers();
    document.throwIfInvalid();
    return command;
  }
}
