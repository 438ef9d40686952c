package org.justonce.order.value;

import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.ArrayList;
import java.util.List;
import org.justonce.application.Currencies;
import org.justonce.application.CurrencyCode;
import org.justonce.application.RequestDocument;
import org.justonce.platform.ProblemException;
import org.justonce.platform.StoredText;

/**
 * The command to place an order.
 *
 * @param currency an ISO 4217 code
 * @param lines 1 to 100, each sku once
 * @param details what else the shop says
 */
public record PlaceOrder(
    @NotNull @Size(min = 1, max = 3) @CurrencyCode String currency,
    @NotNull @Size(min = 1, max = PlaceOrder.MAX_LINES) @EachSkuOnce List<@Valid Line> lines,
    OrderDetails details) {

  /**
   * One product.
   *
   * @param sku 1 to 64 characters
   * @param quantity 1 to 1,000,000
   */
  public record Line(
      @NotNull @Size(min = 1, max = LONGEST_SKU) @StoredText String sku,
      @Min(1) @Max(MOST_PIECES) int quantity) {

    static Line read(RequestDocument document) {
      return new Line(document.text("sku"), document.int32("quantity"));
    }
  }

  static final int MAX_LINES = 100;

  private static final int LONGEST_SKU = 64;
  private static final int MOST_PIECES = 1_000_000;

  /** An order of which nothing else is said. */
  public PlaceOrder(String currency, List<Line> lines) {
    this(currency, lines, OrderDetails.NONE);
  }

  /**
   * Reads the command.
   *
   * @throws ProblemException 422 {@code validation-failed}
   */
  public static PlaceOrder read(RequestDocument document) {
    String currency = Currencies.read(document, "currency");
    List<Line> lines = new ArrayList<>();
    for (RequestDocument line : document.objects("lines", MAX_LINES)) {
      lines.add(Line.read(line));
    }
    PlaceOrder command = new PlaceOrder(currency, List.copyOf(lines), OrderDetails.read(document));
    document.check(command);
    document.refuseUnknownMembers();
    document.throwIfInvalid();
    return command;
  }
}
