/**
 * The benchmark baseline: an application that places the same orders as Justonce with five
 * statements on the same tables, using plain JAX-RS, JTA and JDBC. It validates almost nothing and
 * sends no events. Orders with an idempotency key take a separate path, {@link
 * org.justonce.speed.plain.BaselineKeyedOrders}.
 */
package org.justonce.speed.plain;
