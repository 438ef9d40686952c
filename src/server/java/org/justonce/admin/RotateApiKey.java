package org.justonce.admin;

import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.time.Duration;
import org.justonce.node.json.RequestDocument;
import org.justonce.node.json.SecretOverlap;
import org.justonce.platform.ProblemException;
import org.justonce.text.StoredText;

/**
 * The command to replace an API key by a new one.
 *
 * @param overlap for how long the old one is still taken, whole seconds up to 7 days
 * @param reason in the operator's words, 1 to 1024 characters
 */
public record RotateApiKey(Duration overlap, String reason, String operator) {

  private record Members(
      @NotNull @Size(min = 1, max = 1024) @StoredText String reason,
      @Size(min = 1, max = 32) String overlap) {}

  /**
   * Reads the command.
   *
   * @throws ProblemException 422 {@code validation-failed}
   */
  public static RotateApiKey read(RequestDocument document, String operator) {
    Members members = new Members(document.text("reason"), document.optionalText("overlap"));
    document.check(members);
    Duration overlap = Duration.ZERO;
    if (members.overlap() != null
        && document.errors().stream().noneMatch(error -> error.field().equals("overlap"))) {
      overlap = SecretOverlap.read(document, members.overlap());
    }
    document.refuseUnknownMembers();
    document.throwIfInvalid();
    return new RotateApiKey(overlap, members.reason(), operator);
  }
}
