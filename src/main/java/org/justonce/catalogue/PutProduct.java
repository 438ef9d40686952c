package org.justonce.catalogue;

import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.regex.Pattern;
import org.justonce.application.json.Currencies;
import org.justonce.application.json.CurrencyCode;
import org.justonce.application.json.RequestDocument;
import org.justonce.platform.ProblemException;
import org.justonce.platform.StoredText;

/**
 * The command to make a product, or to change it.
 *
 * @param sku 1 to 64 characters
 * @param name for people, 1 to 255 characters
 * @param currency an ISO 4217 code
 * @param priceMinor of one piece, in minor units of the currency; 0 to {@value #MAX_PRICE}
 * @param trackStock null leaves it as it is, which is true for a new product
 */
public record PutProduct(
    @NotNull @Size(min = 1, max = PutProduct.MAX_SKU) @StoredText String sku,
    @NotNull @Size(min = 1, max = 255) @StoredText String name,
    @NotNull @Size(min = 1, max = 3) @CurrencyCode String currency,
    @Min(0) @Max(PutProduct.MAX_PRICE) long priceMinor,
    Boolean trackStock) {

  private static final Pattern RESERVED = Pattern.compile("(import|export)(/.*)?", Pattern.DOTALL);

  /** Of a sku, in characters. */
  public static final int MAX_SKU = 64;

  /** In minor units. */
  public static final long MAX_PRICE = 1_000_000_000_000L;

  /** Whether the API means something else by it, so that a product of this name is out of reach. */
  public static boolean isReserved(String sku) {
    return sku != null && RESERVED.matcher(sku).matches();
  }

  /**
   * Reads the command.
   *
   * @param sku from the path of the request
   * @throws ProblemException 422 {@code validation-failed}
   */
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
