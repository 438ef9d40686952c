/** What a retry gets: the stored response, and this node's caches of completed keys. */
package org.justonce.idempotency.replay;
