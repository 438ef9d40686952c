/**
 * Receives providers' events by webhook or queue. {@link
 * org.justonce.provider.inbound.PaymentDeliveries} passes each event through the inbox to the
 * order.
 */
package org.justonce.provider.inbound;
