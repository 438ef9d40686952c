package org.justonce.node.http;

import java.util.regex.Pattern;

/**
 * Validates the weights (q values) of an Accept header. JAX-RS resource matching would fail with a
 * server error on a malformed weight.
 *
 * <p>Source: RFC 9110, section 12.4.2.
 */
public final class AcceptSyntax {

  /** Like JAX-RS, treats control characters as spaces, and also finds a "q" without a value. */
  private static final Pattern WEIGHT =
      Pattern.compile(
          ";[\\x00-\\x20]*q[\\x00-\\x20]*(?:=([^,;]*))?(?=[,;]|$)", Pattern.CASE_INSENSITIVE);

  private static final Pattern QVALUE = Pattern.compile("0(\\.[0-9]{0,3})?|1(\\.0{0,3})?");

  private AcceptSyntax() {}

  /** Whether every weight in the header is well-formed; true if there is none. */
  public static boolean hasValidWeights(String accept) {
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
