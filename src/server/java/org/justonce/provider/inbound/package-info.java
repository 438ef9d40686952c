/**
 * Receives payment providers' events by webhook or queue. {@link
 * org.justonce.provider.inbound.PaymentDeliveries} deduplicates them and applies them to orders.
 */
package org.justonce.provider.inbound;
