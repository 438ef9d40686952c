package org.justonce.catalogue;

import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import org.justonce.application.json.Nfc;
import org.justonce.application.json.RequestDocument;
import org.justonce.platform.ProblemException;
import org.justonce.platform.StoredText;

/**
 * The command to add pieces to the stock, or to take them away.
 *
 * @param sku 1 to 64 characters
 * @param quantity below 0 for pieces that have gone; never 0; at most {@value #MOST} either way
 * @param reference tells the movement from others of the product: 1 to 255 characters, such as the
 *     number of a delivery
 * @param reason for people, 1 to 1024 characters; null for none
 */
public record MoveStock(
    @NotNull @Size(min = 1, max = PutProduct.MAX_SKU) @StoredText String sku,
    @Min(-MoveStock.MOST) @Max(MoveStock.MOST) int quantity,
    @NotNull @Size(min = 1, max = 255) @StoredText String reference,
    @Size(min = 1, max = 1024) @StoredText String reason) {

  static final int MOST = 1_000_000_000;

  /**
   * Reads the command.
   *
   * @param sku from the path of the request
   * @throws ProblemException 422 {@code validation-failed}
   */
  public static MoveStock read(String sku, RequestDocument document) {
    MoveStock command =
        new MoveStock(
            sku,
            document.int32("quantity"),
            Nfc.of(document.text("reference")),
            document.optionalText("reason"));
    document.check(command);
    if (document.errors().isEmpty() && command.quantity() == 0) {
      document.note("quantity", "range", "must not be 0");
    }
    document.refuseUnknownMembers();
    document.throwIfInvalid();
    return command;
  }
}
