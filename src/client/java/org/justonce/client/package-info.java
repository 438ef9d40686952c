/**
 * The client library: it sends a request under one idempotency key until it has the response or its
 * deadline passes, and says what is known of the effect. Start at {@link
 * org.justonce.client.JustonceClient}. It uses the JDK and jackson-core, and no other package of
 * the project. Only {@link org.justonce.client.JustonceFilter} and its exceptions need the Jakarta
 * REST API.
 */
package org.justonce.client;
