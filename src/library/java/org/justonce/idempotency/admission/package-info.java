/**
 * Whether a request may run now: permits, rate limits, and waiting for a concurrent request with
 * the same key.
 */
package org.justonce.idempotency.admission;
