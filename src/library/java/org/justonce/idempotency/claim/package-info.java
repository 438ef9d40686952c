/**
 * Where a key is claimed: {@link org.justonce.idempotency.claim.JpaIdempotencyStore} inserts its
 * record, and the insert of a concurrent request loses. The leases, this node's running keys and
 * the purge are here too. The store works in the transaction of a {@code KeyedRequest}.
 */
package org.justonce.idempotency.claim;
