package org.justonce.payment;

import static org.justonce.text.SharedJson.JSON;

import jakarta.json.JsonObjectBuilder;
import org.justonce.node.json.RequestDocument;

/** What an operator allows when a payment's amount is not what its order is due. */
public enum AmountRule {
  /** The amount must be one that the order takes from its customer. */
  MUST_FIT,
  /** A smaller amount is applied, and the rest stays due. */
  PART_PAYMENT,
  /** Any amount settles the order, and a shortfall is written off. */
  ACCEPT_DIFFERENCE;

  /** Reads the fields {@code partPayment} and {@code acceptDifference}, and notes any error. */
  public static AmountRule read(RequestDocument document) {
    boolean acceptsDifference = document.optionalTruth("acceptDifference");
    boolean isPartPayment = document.optionalTruth("partPayment");
    if (acceptsDifference && isPartPayment) {
      document.note("partPayment", "form", "must not be true with acceptDifference");
    }
    return acceptsDifference ? ACCEPT_DIFFERENCE : isPartPayment ? PART_PAYMENT : MUST_FIT;
  }

  /** The rule in the form that {@link #read} reads. */
  public JsonObjectBuilder json() {
    JsonObjectBuilder json =
        JSON.createObjectBuilder().add("acceptDifference", this == ACCEPT_DIFFERENCE);
    return this == PART_PAYMENT ? json.add("partPayment", true) : json;
  }
}
