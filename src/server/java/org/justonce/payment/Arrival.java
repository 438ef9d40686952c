package org.justonce.payment;

import java.time.LocalDate;

/**
 * How a payment fact came in.
 *
 * @param door which way
 * @param deliveryId of the message that carried it, up to 255 characters; null when none did
 * @param rawEvent what the door received, kept with an unapplied payment; null when the door keeps
 *     none
 * @param actor the operator who decided so; null through every other door
 * @param note why, in the operator's words; null when that stands elsewhere, and through every
 *     other door
 * @param valueDate the day on which the reporter says that the money moved; null for none
 */
public record Arrival(
    Door door, String deliveryId, String rawEvent, String actor, String note, LocalDate valueDate) {

  /** Without an operator. */
  public Arrival(Door door, String deliveryId, String rawEvent) {
    this(door, deliveryId, rawEvent, null, null, null);
  }

  /** The same without what the door received. */
  public Arrival withoutEvent() {
    return new Arrival(door, deliveryId, null, actor, note, valueDate);
  }

  public Arrival withValueDate(LocalDate day) {
    return new Arrival(door, deliveryId, rawEvent, actor, note, day);
  }

  /** By time. */
  public static Arrival byNobody() {
    return new Arrival(null, null, null);
  }

  /** By a client's call. */
  public static Arrival byApi() {
    return new Arrival(Door.API, null, null);
  }

  /** By an operator, whose reason is noted elsewhere or nowhere. */
  public static Arrival byOperator(String operator) {
    return new Arrival(Door.OPERATOR, null, null, operator, null, null);
  }

  /** By an operator who says why. */
  public static Arrival byOperator(Decision decision) {
    return new Arrival(Door.OPERATOR, null, null, decision.operator(), decision.note(), null);
  }
}
