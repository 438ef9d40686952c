/**
 * The yardstick: an application that takes the same orders as the product, with five statements on
 * the same tables, by plain JAX-RS, JTA and JDBC. It checks next to nothing, and sends no events.
 * An order with an idempotency key takes another way, {@link org.justonce.speed.plain.BareKeys}.
 */
package org.justonce.speed.plain;
