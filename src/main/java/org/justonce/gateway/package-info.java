/**
 * The API layer in front of other HTTP services, at {@code /gateway/<route>/}. A key is held by a
 * lease while the service works, and its answer is kept in the database or in Redis. May use {@code
 * idempotency}, {@code security}, {@code outbound}, {@code application} and {@code platform}.
 */
package org.justonce.gateway;
