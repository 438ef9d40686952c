package org.justonce.admin;

import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import org.justonce.node.json.RequestDocument;
import org.justonce.node.json.RequestDocumentReader;
import org.justonce.text.StoredText;

/** Why an operator does something, where the request says nothing else. */
public record Reason(@NotNull @Size(min = 1, max = 1024) @StoredText String reason) {

  private record Members(@Size(min = 1, max = 1024) @StoredText String reason) {}

  /**
   * Reads it.
   *
   * @throws org.justonce.platform.ProblemException 422 {@code validation-failed}
   */
  public static Reason read(RequestDocument document) {
    Reason reason = new Reason(document.text("reason"));
    document.check(reason);
    document.refuseUnknownMembers();
    document.throwIfInvalid();
    return reason;
  }

  /**
   * Reads it where a request may also say nothing at all: a body without a byte, or without the
   * member.
   *
   * @return null when none was given
   * @throws org.justonce.platform.ProblemException 400 {@code malformed-request}, 422 {@code
   *     validation-failed}
   */
  public static String readOptional(byte[] body) {
    RequestDocument document = RequestDocumentReader.optional(body);
    String reason = document.optionalText("reason");
    document.check(new Members(reason));
    document.refuseUnknownMembers();
    document.throwIfInvalid();
    return reason;
  }
}
