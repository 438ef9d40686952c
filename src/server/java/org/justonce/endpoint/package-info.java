/**
 * Outbound webhooks: the endpoints of tenants, their deliveries, and resends of past events to an
 * endpoint or the JMS topic. May use {@code order}, {@code messaging}, {@code security}, {@code
 * application}, {@code platform}, the annotation {@code Idempotent} and {@code ShownOnce}.
 */
package org.justonce.endpoint;
