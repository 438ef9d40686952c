/** Daily totals, and their check against the orders. */
package org.justonce.order.report;
