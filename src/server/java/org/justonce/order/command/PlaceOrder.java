package org.justonce.order.command;

import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.math.BigDecimal;
import java.util.List;
import java.util.stream.Stream;
import org.justonce.catalogue.PutProduct;
import org.justonce.node.json.Currencies;
import org.justonce.node.json.CurrencyCode;
import org.justonce.node.json.RequestDocument;
import org.justonce.platform.ProblemException;
import org.justonce.text.StoredText;

/** The command to place an order: an ISO 4217 currency and 1 to 100 lines, each SKU once. */
public record PlaceOrder(
    @NotNull @Size(min = 1, max = 3) @CurrencyCode String currency,
    @NotNull @Size(min = 1, max = PlaceOrder.MAX_LINES) @EachSkuOnce List<@Valid Line> lines,
    OrderDetails details) {

  /**
   * A quantity of a catalogue product, or of a custom item with its own name and price.
   *
   * @param sku null for a custom item
   * @param name null for a catalogue product, as is the price
   */
  public record Line(
      @Size(min = 1, max = MAX_SKU_LENGTH) @StoredText String sku,
      @Min(1) @Max(MAX_QUANTITY) int quantity,
      @Size(min = 1, max = 255) @StoredText String name,
      @Min(0) @Max(PutProduct.MAX_PRICE_MINOR) Long unitPriceMinor) {

    public Line(String sku, int quantity) {
      this(sku, quantity, null, null);
    }

    public static Line readProduct(RequestDocument document) {
      return new Line(document.text("sku"), document.int32("quantity"));
    }

    static Line read(RequestDocument document) {
      List<String> customFields =
          Stream.of("name", "unitPriceMinor").filter(field -> !document.isAbsent(field)).toList();
      if (document.isAbsent("sku") && !customFields.isEmpty()) {
        // Programs copy such lines from an earlier order, so the response's field is ignored.
        document.number("returnedQuantity");
        return new Line(
            null,
            checkWholeNumber(document, "quantity") ? document.int32("quantity") : 0,
            document.text("name"),
            checkWholeNumber(document, "unitPriceMinor") ? document.int64("unitPriceMinor") : 0);
      }
      customFields.forEach(
          field -> document.note(field, "unknown-member", "is only for a line without a sku"));
      return readProduct(document);
    }

    /** Invoices often have fractions and negative lines, so the error says what to send instead. */
    private static boolean checkWholeNumber(RequestDocument line, String field) {
      BigDecimal number = line.number(field).orElse(BigDecimal.ONE);
      if (number.scale() > 0) {
        line.note(
            field,
            "wrong-type",
            "must be an integer. For a fraction, send the line's total as unitPriceMinor with quantity 1");
      } else if (number.signum() < 0) {
        line.note(
            field,
            "range",
            "must not be negative. Send a credit or discount as a negative amountMinor in adjustments");
      }
      return number.scale() <= 0 && number.signum() >= 0;
    }
  }

  public static final int MAX_LINES = 100;

  private static final int MAX_SKU_LENGTH = 64;
  private static final int MAX_QUANTITY = 1_000_000;

  public PlaceOrder(String currency, List<Line> lines) {
    this(currency, lines, OrderDetails.NONE);
  }

  /** Reads the command, or throws a {@link ProblemException}: 422 {@code validation-failed}. */
  public static PlaceOrder read(RequestDocument document) {
    String currency = Currencies.read(document, "currency");
    List<Line> lines = document.objects("lines", MAX_LINES).stream().map(Line::read).toList();
    PlaceOrder command = new PlaceOrder(currency, lines, OrderDetails.read(document));
    document.check(command);
    document.refuseUnknownMembers();
    document.throwIfInvalid();
    return command;
  }

  public List<Line> productLines() {
    return lines.stream().filter(line -> line.sku() != null).toList();
  }
}
