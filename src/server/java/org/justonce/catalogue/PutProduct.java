package org.justonce.catalogue;

import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.regex.Pattern;
import org.justonce.node.json.Currencies;
import org.justonce.node.json.CurrencyCode;
import org.justonce.node.json.RequestDocument;
import org.justonce.platform.ProblemException;
import org.justonce.text.StoredText;

/**
 * The command to create or update a product.
 *
 * @param sku 1 to 64 characters
 * @param name the display name, 1 to 255 characters
 * @param currency an ISO 4217 code
 * @param priceMinor the unit price in minor units of the currency; 0 to {@value #MAX_PRICE_MINOR}
 * @param trackStock whether orders use up stock; null keeps the value, which is initially true
 */
public record PutProduct(
    @NotNull @Size(min = 1, max = PutProduct.MAX_SKU_LENGTH) @StoredText String sku,
    @NotNull @Size(min = 1, max = 255) @StoredText String name,
    @NotNull @Size(min = 1, max = 3) @CurrencyCode String currency,
    @Min(0) @Max(PutProduct.MAX_PRICE_MINOR) long priceMinor,
    Boolean trackStock) {

  private static final Pattern RESERVED_SKU =
      Pattern.compile("(import|export)(/.*)?", Pattern.DOTALL);

  public static final int MAX_SKU_LENGTH = 64;

  public static final long MAX_PRICE_MINOR = 1_000_000_000_000L;

  /** Whether the SKU collides with the API's import or export path. */
  public static boolean isReserved(String sku) {
    return sku != null && RESERVED_SKU.matcher(sku).matches();
  }

  /** Parses the command, or throws a 422 {@link ProblemException} if it is invalid. */
  public static PutProduct read(String sku, RequestDocument document) {
    if (isReserved(sku)) {
      document.note(
          "sku", "form", "must not be import or export, or begin with import/ or export/");
    }
    PutProduct command =
        new PutProduct(
            sku,
            document.text("name"),
            Currencies.read(document, "currency"),
            document.int64("priceMinor"),
            document.isAbsent("trackStock") ? null : document.truth("trackStock"));
    document.check(command);
    document.refuseUnknownMembers();
    document.throwIfInvalid();
    return command;
  }
}
