/**
 * A response between the operation and the wire: whether it allows a commit, its buffer, the second
 * attempt that may replace it, and restoring a stored one.
 */
package org.justonce.idempotency.response;
