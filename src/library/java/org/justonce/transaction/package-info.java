/**
 * Watches JTA transactions: which ones a request has committed, and whether one is safe to commit.
 * Nothing here commits: {@code idempotency.KeyedRequest} does that for a request, and {@code
 * messaging.inbox.InboxTransaction} for a message.
 */
package org.justonce.transaction;
