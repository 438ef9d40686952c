package org.justonce.admin;

import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import org.justonce.node.json.RequestDocument;
import org.justonce.text.StoredText;

/**
 * The command to take a leased key from the run that holds it.
 *
 * @param owner the run, as the record names it
 */
public record ReleaseRecord(
    @NotNull @Size(min = 1, max = 36) @StoredText String owner,
    @NotNull @Size(min = 1, max = 1024) @StoredText String reason) {

  /**
   * Reads the command.
   *
   * @throws org.justonce.platform.ProblemException 422 {@code validation-failed}
   */
  public static ReleaseRecord read(RequestDocument document) {
    ReleaseRecord command = new ReleaseRecord(document.text("owner"), document.text("reason"));
    document.check(command);
    document.refuseUnknownMembers();
    document.throwIfInvalid();
    return command;
  }
}
