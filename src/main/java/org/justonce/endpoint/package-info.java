/**
 * Events by HTTP: the webhook endpoints of tenants, their deliveries, and events that are sent
 * again to an endpoint or to the topic. May use {@code order}, {@code messaging}, {@code security},
 * {@code application}, {@code platform}, the annotation {@code Idempotent} and {@code ShownOnce}.
 */
package org.justonce.endpoint;
