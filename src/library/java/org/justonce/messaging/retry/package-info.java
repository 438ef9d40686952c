/**
 * What follows a failed attempt. {@link org.justonce.messaging.retry.Attempts} decides whether the
 * delivery waits for the database. If it does not, the reason is stored, counted and logged, and
 * the broker redelivers the message.
 */
package org.justonce.messaging.retry;
