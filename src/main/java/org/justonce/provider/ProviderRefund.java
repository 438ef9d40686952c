package org.justonce.provider;

import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.io.IOException;
import org.justonce.application.json.Nfc;
import org.justonce.application.json.RequestDocument;
import org.justonce.order.value.RefundStatus;
import org.justonce.platform.StoredText;

/**
 * A refund as its provider names it.
 *
 * @param id the provider's, 1 to 255 characters; its later events have it as the reference
 * @param status how it stands there
 * @param failure the code of why it has failed; null for none
 */
public record ProviderRefund(
    @NotNull @Size(min = 1, max = 255) @StoredText String id,
    @NotNull RefundStatus status,
    String failure) {

  /** Composes the id: it is the same in every form of Unicode. */
  public ProviderRefund {
    id = Nfc.of(id);
    failure = PaymentEventReader.code(failure);
  }

  /**
   * Reads a provider's answer; members that are not known here are ignored.
   *
   * @throws IOException when it is anything but a refund; the message holds nothing of the answer
   */
  public static ProviderRefund read(byte[] answer) throws IOException {
    RequestDocument document = ProviderPayment.document(answer);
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
