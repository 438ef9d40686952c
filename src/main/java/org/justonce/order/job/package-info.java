/** Periodic work: expires orders, and purges their history. */
package org.justonce.order.job;
