/**
 * Watches the commits of a host's beans: which ones a request has caused, and whether one is safe.
 * Nothing here commits: {@code idempotency.transaction} does that for a request, and {@code
 * messaging.inbox} for a message.
 */
package org.justonce.commitwatch;
