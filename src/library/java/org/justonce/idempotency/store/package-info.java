/**
 * Where keys are claimed and responses are stored: the records in the database, their leases, and
 * this node's caches of them.
 */
package org.justonce.idempotency.store;
