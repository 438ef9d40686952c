/**
 * The money that has arrived: payments, the reports that they come from, and who may use which
 * provider. Only this package and those below it write the tables of payments, refunds and
 * disputes. It knows an order only by its id.
 */
package org.justonce.payment;
