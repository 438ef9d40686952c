package org.justonce.console.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.justonce.admin.approval.Approval;
import org.justonce.inquiry.AuditList;

/** Tests how the console shows the notes and reasons that releases have stored. */
class StoredAmountsTest {

  private static final String WRITTEN = "Refund 500 EUR in minor units, not 500 EUR.";

  private static String note(Approval.Status status, String note) {
    return new StoredAmounts()
        .note(
            new Approval(
                "id",
                null,
                null,
                List.of(),
                true,
                null,
                "a",
                "a",
                Instant.EPOCH,
                status,
                "b",
                null,
                note));
  }

  private static String reason(String action, String outcome, String reason) {
    return new StoredAmounts()
        .reason(
            new AuditList.Row(
                "id", Instant.EPOCH, "a", action, "t", reason, null, null, null, outcome, null));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          The order's total is 5069 EUR in minor units.                  | The order's total is €50.69.
          The amount due is 500 JPY in minor units.                      | The amount due is ¥500.
          At most 100000 USD in minor units can be refunded. Wait.       | At most $1,000.00 can be refunded. Wait.
          Of the order 990 EUR are due, in minor units.                  | Of the order €9.90 are due.
          Of the payment's 500 EUR, 30 EUR were refunded, in minor units. | Of the payment's €5.00, €0.30 were refunded.
          Of the payment's 500 EUR, 30 were given back, in minor units.  | Of the payment's €5.00, €0.30 were given back.
          Order B: 7 EUR in minor units: The amount due is 9 EUR in minor units. | Order B: 7 EUR in minor units: The amount due is €0.09.
          Order 7 EUR in minor units: The amount due is €0.09.           | Order 7 EUR in minor units: The amount due is €0.09.
          At most 500 QQQ in minor units can be refunded.                | At most 500 QQQ in minor units can be refunded.
          At most KWD 12.345 can be refunded.                            | At most KWD 12.345 can be refunded.
          """)
  void theAmountsInWhyARequestFailedAreFormatted(String stored, String shown) {
    assertThat(note(Approval.Status.FAILED, stored)).isEqualTo(shown);
    assertThat(reason("APPROVAL_REJECTED", "FAILED", stored)).isEqualTo(shown);
    String granted = "Requested by 2 EUR clerk. Not carried out: ";
    assertThat(reason("APPROVAL_GRANTED", null, granted + stored)).isEqualTo(granted + shown);
  }

  @Test
  void thePriceOfASavedProductIsFormatted() {
    assertThat(reason("PRODUCT_SAVED", null, "500 EUR in minor units")).isEqualTo("€5.00");
    assertThat(reason("PRODUCT_SAVED", null, "€5.00")).isEqualTo("€5.00");
  }

  @Test
  void whatAPersonWroteIsNotChanged() {
    assertThat(note(Approval.Status.REJECTED, WRITTEN)).isEqualTo(WRITTEN);
    assertThat(reason("ORDER_REFUNDED", "DONE", WRITTEN)).isEqualTo(WRITTEN);
    assertThat(reason("APPROVAL_REJECTED", "REJECTED", WRITTEN)).isEqualTo(WRITTEN);
    assertThat(reason("APPROVAL_GRANTED", "DONE", "Requested by " + WRITTEN))
        .isEqualTo("Requested by " + WRITTEN);
  }

  @Test
  void aMissingTextStaysMissing() {
    assertThat(note(Approval.Status.FAILED, null)).isNull();
    assertThat(reason("APPROVAL_GRANTED", null, null)).isNull();
  }
}
