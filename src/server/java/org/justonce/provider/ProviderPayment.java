package org.justonce.provider;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonObject;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.io.IOException;
import org.justonce.node.json.Nfc;
import org.justonce.node.json.RequestDocument;
import org.justonce.platform.FieldError;
import org.justonce.text.StoredText;
import org.justonce.text.StrictJson;

/**
 * A payment as its provider names it.
 *
 * @param id the provider's, 1 to 255 characters; its later payment fact has it as the reference
 * @param url where the customer pays, http or https, up to 2048 characters
 */
public record ProviderPayment(
    @NotNull @Size(min = 1, max = 255) @StoredText String id,
    @NotNull @Size(min = 1, max = 2048) @StoredText @WebAddress String url) {

  /** Composes the id: it is the same in every form of Unicode. */
  public ProviderPayment {
    id = Nfc.normalize(id);
  }

  /**
   * Reads a provider's answer; members that are not known here are ignored.
   *
   * @throws IOException when it is anything but a payment; the message holds nothing of the answer
   */
  public static ProviderPayment read(byte[] answer) throws IOException {
    RequestDocument document = document(answer);
    ProviderPayment payment = new ProviderPayment(document.text("id"), document.text("url"));
    check(document, payment);
    return payment;
  }

  /**
   * Reads an answer of any kind.
   *
   * @throws IOException when it is no JSON object
   */
  public static RequestDocument document(byte[] answer) throws IOException {
    try {
      return new RequestDocument(StrictJson.object(answer));
    } catch (StrictJson.Malformed e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /**
   * Checks what was read from an answer.
   *
   * @throws IOException when a member is wrong; the message names it
   */
  public static void check(RequestDocument document, Object read) throws IOException {
    document.check(read);
    requireValid(document);
  }

  /** As {@link #check}, for the fields that were read. */
  public static void requireValid(RequestDocument document) throws IOException {
    if (!document.errors().isEmpty()) {
      FieldError first = document.errors().get(0);
      throw new IOException(first.field() + " " + first.detail() + ".");
    }
  }

  /** As the API shows it. */
  public JsonObject json() {
    return JSON.createObjectBuilder().add("providerPaymentId", id).add("paymentUrl", url).build();
  }
}
