package org.justonce.admin;

import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import java.util.stream.Stream;
import org.justonce.node.json.RequestDocument;
import org.justonce.payment.Decision;
import org.justonce.platform.ProblemException;
import org.justonce.refund.RefundRecord;
import org.justonce.text.StoredText;

/** An operator's command to record a refund's result. */
public record DecideRefund(RefundRecord record, Decision decision) {

  private record Head(
      @NotNull @Size(max = 10) @Pattern(regexp = "done|failed|taken-back") String outcome,
      @NotNull @Size(min = 1, max = 1024) @StoredText String note) {}

  /** Parses the command, or throws a 422 {@link ProblemException} if it is invalid. */
  public static DecideRefund read(RequestDocument document, String operator) {
    Head head = new Head(document.text(RefundRecord.OUTCOME), document.text("note"));
    document.check(head);
    RefundRecord.Outcome outcome =
        Stream.of(RefundRecord.Outcome.values())
            .filter(each -> each.wireName().equals(head.outcome()))
            .findFirst()
            .orElse(RefundRecord.Outcome.DONE);
    RefundRecord record = RefundRecord.read(document, outcome);
    document.refuseUnknownMembers();
    document.throwIfInvalid();
    return new DecideRefund(record, new Decision(operator, head.note()));
  }
}
