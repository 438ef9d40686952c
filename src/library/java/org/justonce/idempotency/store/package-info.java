/**
 * The SQL that claims a key and stores its response, the leases, and this node's caches of the
 * records. It works in the transaction of a {@code KeyedRequest}.
 */
package org.justonce.idempotency.store;
