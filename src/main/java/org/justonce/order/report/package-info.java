/** The daily totals of payments, refunds and disputes, and their check against order balances. */
package org.justonce.order.report;
