package org.justonce.order.id;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.justonce.order.command.OrderDetails;
import org.justonce.order.command.PlaceOrder;
import org.justonce.sql.Identifiers;
import org.justonce.text.Sha256;

/**
 * Derives the id of an order with a reference from its request, so that an order which is placed
 * again after a restore of the database has its old id. The rules must never change.
 *
 * <p>An id is a UUID version 8 of the form {@code 00ssssss-ssss-8hhh-8hhh-hhhhhhhhhhnn}:
 *
 * <ul>
 *   <li>{@code 00} sorts it before all ids that begin with their time, as the relay requires.
 *   <li>{@code s} is a hash of the reference without its last three characters, so consecutive
 *       order numbers are neighbours in the indexes.
 *   <li>{@code h} is a hash of the reference and the content.
 *   <li>{@code n} is the attempt: the number of cancelled or expired orders with that reference and
 *       content. At most one of these attempts is ever paid.
 * </ul>
 */
public final class OrderIds {

  /** The beginning of a derived id, as a pattern for SQL's {@code LIKE}. */
  public static final String SQL_PATTERN = "00______-____-8%";

  private static final Pattern FORM =
      Pattern.compile("00[0-9a-f]{6}-[0-9a-f]{4}-8[0-9a-f]{3}-8[0-9a-f]{3}-[0-9a-f]{10}[0-9]{2}");

  private static final int MAX_ATTEMPTS = 100;
  private static final int ATTEMPT_OFFSET = 34;
  private static final int COUNTER_LENGTH = 3;

  private OrderIds() {}

  /**
   * The id of the first attempt of a command that has a reference.
   *
   * @param seed differs between installations
   */
  public static String of(String seed, String tenant, PlaceOrder command) {
    String reference = command.details().reference();
    String stem = reference.substring(0, Math.max(0, reference.length() - COUNTER_LENGTH));
    String prefix = Sha256.hex(encode(List.of(seed, tenant, stem)));
    String hash = Sha256.hex(encode(List.of(seed, tenant, reference, contentOf(command))));
    return "00%s-%s-8%s-8%s-%s00"
        .formatted(
            prefix.substring(0, 6),
            prefix.substring(6, 10),
            hash.substring(0, 3),
            hash.substring(3, 6),
            hash.substring(6, 16));
  }

  /** The id of an attempt, counted from 0. From the 101st attempt on, the id is random. */
  public static String attempt(String derivedId, int number) {
    return number < MAX_ATTEMPTS
        ? derivedId.substring(0, ATTEMPT_OFFSET) + String.format(Locale.ROOT, "%02d", number)
        : Identifiers.next();
  }

  /** The id that all attempts of an order have in common. An id that is not derived is its own. */
  public static String firstAttempt(String orderId) {
    return FORM.matcher(orderId).matches() ? attempt(orderId, 0) : orderId;
  }

  /** The highest id that an attempt of this order can have. */
  public static String lastAttempt(String orderId) {
    return FORM.matcher(orderId).matches() ? attempt(orderId, MAX_ATTEMPTS - 1) : orderId;
  }

  /** Is equal for two commands exactly if one counts as a repetition of the other. */
  private static String contentOf(PlaceOrder command) {
    OrderDetails details = command.details();
    List<String> metadata = new ArrayList<>();
    for (String name : new TreeSet<>(details.metadata().keySet())) {
      metadata.addAll(List.of(name, details.metadata().getString(name)));
    }
    return encode(
        List.of(
            command.currency(),
            encode(command.lines().stream().map(OrderIds::contentOf).sorted().toList()),
            encode(metadata),
            encode(
                details.adjustments().stream()
                    .map(adjustment -> adjustment.amountMinor() + " " + adjustment.label())
                    .toList()),
            details.manualCapture() + " " + details.partialPayments()));
  }

  private static String contentOf(PlaceOrder.Line line) {
    return line.sku() == null
        ? line.quantity() + " at " + line.unitPriceMinor() + " " + line.name()
        : line.quantity() + " of " + line.sku();
  }

  /** Puts its length before each value, so that no two lists have the same text. */
  private static String encode(List<String> values) {
    return values.stream().map(value -> value.length() + ":" + value).collect(Collectors.joining());
  }
}
