package org.justonce.catalogue;

import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import org.justonce.node.json.Nfc;
import org.justonce.node.json.RequestDocument;
import org.justonce.platform.ProblemException;
import org.justonce.text.StoredText;

/**
 * The command to add units to the stock of a product, or to remove units.
 *
 * @param sku 1 to 64 characters
 * @param quantity negative to remove units; never 0; at most {@value #MAX_QUANTITY} in either
 *     direction
 * @param reference identifies the movement among the product's movements, such as the number of a
 *     delivery; 1 to 255 characters
 * @param reason free text of 1 to 1024 characters, or null
 */
public record MoveStock(
    @NotNull @Size(min = 1, max = PutProduct.MAX_SKU_LENGTH) @StoredText String sku,
    @Min(-MoveStock.MAX_QUANTITY) @Max(MoveStock.MAX_QUANTITY) int quantity,
    @NotNull @Size(min = 1, max = 255) @StoredText String reference,
    @Size(min = 1, max = 1024) @StoredText String reason) {

  static final int MAX_QUANTITY = 1_000_000_000;

  /** Parses the command, or throws a 422 {@link ProblemException} if it is invalid. */
  public static MoveStock read(String sku, RequestDocument document) {
    MoveStock command =
        new MoveStock(
            sku,
            document.int32("quantity"),
            Nfc.normalize(document.text("reference")),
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
