package org.justonce.admin;

import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.Locale;
import org.justonce.idempotency.FailFastMode;
import org.justonce.node.json.RequestDocument;
import org.justonce.platform.ProblemException;
import org.justonce.security.AuditAction;
import org.justonce.text.StoredText;

/** The command to set the fail-fast switch. */
public record SetFailFast(FailFastMode mode, String reason, String operator) {

  private record Members(
      @NotNull @Size(min = 1, max = 16) String mode,
      @NotNull @Size(min = 1, max = 255) @StoredText String reason) {}

  /**
   * Reads the command.
   *
   * @throws ProblemException 422 {@code validation-failed}
   */
  public static SetFailFast read(RequestDocument document, String operator) {
    Members members = new Members(document.text("mode"), document.text("reason"));
    document.check(members);
    FailFastMode mode = null;
    for (FailFastMode one : FailFastMode.values()) {
      if (wireName(one).equals(members.mode())) {
        mode = one;
      }
    }
    if (mode == null && document.errors().stream().noneMatch(e -> e.field().equals("mode"))) {
      document.note("mode", "form", "must be one of closed, automatic");
    }
    document.refuseUnknownMembers();
    document.throwIfInvalid();
    return new SetFailFast(mode, members.reason(), operator);
  }

  /** The mode as the API writes it. */
  public static String wireName(FailFastMode mode) {
    return mode.name().toLowerCase(Locale.ROOT);
  }

  AuditAction action() {
    return mode == FailFastMode.CLOSED
        ? AuditAction.FAIL_FAST_CLOSED
        : AuditAction.FAIL_FAST_AUTOMATIC;
  }
}
