/**
 * Where the transaction of a request with a key begins and commits: in {@link
 * org.justonce.idempotency.transaction.KeyedRequest}. {@link
 * org.justonce.idempotency.ResponseRecorder} holds the response back until then.
 */
package org.justonce.idempotency.transaction;
