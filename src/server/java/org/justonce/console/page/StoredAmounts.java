package org.justonce.console.page;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Named;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.justonce.admin.approval.Approval;
import org.justonce.business.AmountFormat;
import org.justonce.inquiry.AuditList;
import org.justonce.security.AuditAction;
import org.justonce.security.AuditedMoney;

/**
 * Formats the amounts in the notes and reasons that releases up to 1.3.0 generated and stored, such
 * as "At most 500 EUR in minor units can be refunded." What a person wrote is never changed.
 */
@Named("storedAmounts")
@ApplicationScoped
public class StoredAmounts {

  /** Names and order references stand before a colon, and the generated sentence after the last. */
  private static final Pattern GENERATED =
      Pattern.compile("(?s)(.*: |)([^:]*?[0-9] ([A-Z]{3})[^:]*?),? in minor units([^:]*)");

  /** Returns an approval's note, or null. Only the note of a failed request is generated. */
  public String note(Approval approval) {
    return approval.status() == Approval.Status.FAILED ? format(approval.note()) : approval.note();
  }

  /** Returns an audit entry's reason, or null. Release 1.0.0 stored no outcome. */
  public String reason(AuditList.Row row) {
    boolean isGenerated =
        row.action().equals(AuditAction.PRODUCT_SAVED.name())
            || AuditedMoney.Outcome.FAILED.name().equals(row.outcome())
            || (row.action().equals(AuditAction.APPROVAL_GRANTED.name())
                && Objects.toString(row.reason(), "").contains(". Not carried out: "));
    return isGenerated ? format(row.reason()) : row.reason();
  }

  /** Every number in such a sentence is an amount, also one without the currency's code. */
  private static String format(String text) {
    Matcher parts = GENERATED.matcher(Objects.toString(text, ""));
    if (!parts.matches() || AmountFormat.findCurrency(parts.group(3)).isEmpty()) {
      return text;
    }
    String currency = parts.group(3);
    return parts.group(1)
        + Amounts.formatIntegers(parts.group(2).replace(" " + currency, ""), currency)
        + parts.group(4);
  }
}
