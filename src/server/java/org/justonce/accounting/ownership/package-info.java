/** Which tenant owns an order, a payment, a refund or a dispute, as SQL. */
package org.justonce.accounting.ownership;
