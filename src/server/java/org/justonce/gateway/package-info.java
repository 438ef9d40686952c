/**
 * A reverse proxy at {@code /gateway/<route>/} that adds idempotency keys to other HTTP services. A
 * key is leased while the service works, and the response is stored in the database or in Redis.
 * May use {@code idempotency}, {@code security}, {@code outbound}, {@code application} and {@code
 * platform}.
 */
package org.justonce.gateway;
