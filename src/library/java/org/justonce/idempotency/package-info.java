/**
 * The API layer: a request with an idempotency key takes effect once, and each retry gets the first
 * response. It knows no business, and not how callers authenticate. Read in this order:
 *
 * <ol>
 *   <li>{@link org.justonce.idempotency.Idempotent} marks an operation.
 *   <li>{@link org.justonce.idempotency.IdempotencyFilter} decides between claim, replay and
 *       conflict.
 *   <li>{@link org.justonce.idempotency.transaction.KeyedRequest} claims the key, and begins,
 *       commits and rolls back the transaction.
 *   <li>{@link org.justonce.idempotency.ResponseRecorder} holds the response back until the commit.
 *   <li>{@link org.justonce.idempotency.IdempotencyRecord} is what is stored.
 * </ol>
 */
package org.justonce.idempotency;
