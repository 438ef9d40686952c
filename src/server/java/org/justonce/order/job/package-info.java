/** Periodic jobs that expire orders, purge their history, and index their metadata. */
package org.justonce.order.job;
