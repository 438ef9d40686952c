/**
 * The money that has arrived: the reports that payments come from, the decisions about them, and
 * who may use which provider. The payments themselves are in {@code receipt}. Only this package and
 * those below it write the tables of payments, refunds and disputes. It knows an order only by its
 * id.
 */
package org.justonce.payment;
