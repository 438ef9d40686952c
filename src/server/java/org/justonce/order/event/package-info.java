/** The ids of order events, and their queue for outbound webhooks. */
package org.justonce.order.event;
