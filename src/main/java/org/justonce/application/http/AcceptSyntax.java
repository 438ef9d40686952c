package org.justonce.application.http;

import java.util.regex.Pattern;

/**
 * Finds an Accept header whose weights are no weights, on which the matching of resources would
 * fail with a server error.
 *
 * <p>Source: RFC 9110, section 12.4.2.
 */
public final class AcceptSyntax {

  /**
   * The matching takes control characters for blanks, and a weight without a value for a wrong one.
   */
  private static final Pattern WEIGHT =
      Pattern.compile(
          ";[\\x00-\\x20]*q[\\x00-\\x20]*(?:=([^,;]*))?(?=[,;]|$)", Pattern.CASE_INSENSITIVE);

  private static final Pattern QVALUE = Pattern.compile("0(\\.[0-9]{0,3})?|1(\\.0{0,3})?");

  private AcceptSyntax() {}

  /** Whether whatever stands where a weight would is one. */
  public static boolean hasWeights(String accept) {
    return WEIGHT
        .matcher(accept)
        .results()
        .map(weight -> weight.group(1))
        .allMatch(AcceptSyntax::isWeight);
  }

  private static boolean isWeight(String value) {
    return value != null && QVALUE.matcher(value.strip()).matches();
  }
}
