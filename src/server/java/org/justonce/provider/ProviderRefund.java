package org.justonce.provider;

import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.io.IOException;
import org.justonce.node.json.Nfc;
import org.justonce.node.json.RequestDocument;
import org.justonce.payment.reversal.RefundStatus;
import org.justonce.text.StoredText;

/**
 * A provider's response to a refund request.
 *
 * @param id the provider's id of the refund, which later events refer to; 1 to 255 characters
 * @param failureCode the provider's failure code; null for none
 */
public record ProviderRefund(
    @NotNull @Size(min = 1, max = 255) @StoredText String id,
    @NotNull RefundStatus status,
    String failureCode) {

  /** Normalizes the id to Unicode NFC, so equivalent ids are equal; drops an invalid code. */
  public ProviderRefund {
    id = Nfc.normalize(id);
    failureCode = PaymentEventReader.code(failureCode);
  }

  /**
   * Parses a provider's response, and ignores unknown fields.
   *
   * @throws IOException when the response is not a refund; the message does not quote the response
   */
  public static ProviderRefund read(byte[] response) throws IOException {
    RequestDocument document = ProviderPayment.document(response);
    ProviderRefund refund = new ProviderRefund(document.text("id"), status(document), null);
    ProviderPayment.check(document, refund);
    return refund;
  }

  public static RefundStatus status(RequestDocument document) {
    String text = document.text("status");
    for (RefundStatus status : RefundStatus.values()) {
      if (status.name().equalsIgnoreCase(text)) {
        return status;
      }
    }
    if (text != null) {
      document.note("status", "form", "must be pending, done or failed");
    }
    return null;
  }
}
